// The exercises about a database, in the order in which the learner meets them.
import type { SqlExercise } from '#lib/code/sql/exercise.ts';
import { concertSeat } from './concert-seat.ts';
import { exportQueue } from './export-queue.ts';
import { flashSale } from './flash-sale.ts';
import { loyaltyPoints } from './loyalty-points.ts';
import { meetingRoom } from './meeting-room.ts';
import { onCall } from './on-call.ts';
import { walletPayment } from './wallet-payment.ts';
import { walletTransfer } from './wallet-transfer.ts';

export const sqlExercises: readonly SqlExercise[] = [
  walletPayment,
  flashSale,
  concertSeat,
  meetingRoom,
  exportQueue,
  walletTransfer,
  onCall,
  loyaltyPoints,
];

export const sqlExerciseById = (id: string): SqlExercise | undefined =>
  sqlExercises.find((exercise) => exercise.id === id);
