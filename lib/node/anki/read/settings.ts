// The note types and decks of a collection. Schema 11 holds them as JSON in one row, schemas 15 to 18 as tables with
// protobuf.
import { type Database, type Row, rowsOf } from './database.ts';
import { numberAt, textAt } from './protobuf.ts';
import { damaged, Refusal } from './refusal.ts';
import { parseTemplate, type Template } from './template.ts';

export type NoteType = {
  readonly isCloze: boolean;
  readonly fields: string[];
  readonly templates: { readonly front: Template; readonly back: Template }[];
};

export type Settings = {
  /** When day 0 of the due dates began. */
  readonly createdAt: number;
  /** The first scheduler had no Hard button for cards in learning. */
  readonly isFirstScheduler: boolean;
  readonly types: ReadonlyMap<number, NoteType>;
  readonly decks: ReadonlyMap<number, string>;
};

const columns = { crt: 'integer', ver: 'integer', conf: 'text', models: 'text', decks: 'text' } as const;

type JsonType = { type: unknown; flds: { name: unknown }[]; tmpls: { qfmt: string; afmt: string }[] };

function byId<From, To>(json: string, convert: (value: From) => To): ReadonlyMap<number, To> {
  return new Map(Object.entries<From>(JSON.parse(json)).map(([id, value]) => [Number(id), convert(value)]));
}

function fromJson({ conf, models, decks }: Row<typeof columns>): Omit<Settings, 'createdAt'> {
  return {
    isFirstScheduler: (JSON.parse(conf || '{}').schedVer ?? 1) === 1,
    decks: byId(decks, ({ name }: { name: unknown }) => String(name)),
    types: byId(models, ({ type, flds, tmpls }: JsonType) => ({
      isCloze: type === 1,
      fields: flds.map(({ name }) => String(name)),
      templates: tmpls.map(({ qfmt, afmt }) => ({ front: parseTemplate(qfmt), back: parseTemplate(afmt) })),
    })),
  };
}

function fromTables(db: Database): Omit<Settings, 'createdAt'> {
  const types = new Map<number, NoteType>();
  for (const { id, config } of rowsOf(db, 'notetypes', { id: 'integer', config: 'blob' })) {
    types.set(id, { isCloze: numberAt(config, 1) === 1, fields: [], templates: [] });
  }
  for (const { ntid, name } of rowsOf(db, 'fields', { ntid: 'integer', name: 'text' }, 'ord')) {
    types.get(ntid)?.fields.push(name);
  }
  for (const { ntid, config } of rowsOf(db, 'templates', { ntid: 'integer', config: 'blob' }, 'ord')) {
    types
      .get(ntid)
      ?.templates.push({ front: parseTemplate(textAt(config, 1)), back: parseTemplate(textAt(config, 2)) });
  }
  const decks = [...rowsOf(db, 'decks', { id: 'integer', name: 'text' })];
  const config = [...rowsOf(db, 'config', { key: 'text', val: 'text' })];
  return {
    types,
    decks: new Map(decks.map(({ id, name }) => [id, name.replaceAll('\x1f', '::')])),
    isFirstScheduler: !config.some(({ key, val }) => key === 'schedVer' && val !== '1'),
  };
}

export function settingsOf(db: Database): Settings {
  const [row] = rowsOf(db, 'col', columns);
  if (!row) throw new Refusal(damaged);
  if (row.ver < 11) throw new Refusal('This file is older than Anki 2.0. Export it from a newer Anki.');
  return { createdAt: row.crt * 1000, ...(row.ver < 15 ? fromJson(row) : fromTables(db)) };
}
