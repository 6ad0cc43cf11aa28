import { PbfReader } from 'pbf';

function valuesAt<T>(message: Uint8Array, field: number, read: (reader: PbfReader) => T): T[] {
  return new PbfReader(message).readFields<T[]>((tag, values, reader) => {
    if (tag === field) values.push(read(reader));
  }, []);
}

export const messagesAt = (message: Uint8Array, field: number): Uint8Array[] =>
  valuesAt(message, field, (reader) => reader.readBytes());

export const textAt = (message: Uint8Array, field: number): string =>
  Buffer.from(messagesAt(message, field)[0] ?? []).toString();

export const numberAt = (message: Uint8Array, field: number): number =>
  valuesAt(message, field, (reader) => reader.readVarint())[0] ?? 0;
