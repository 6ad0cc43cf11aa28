// The candidate for an item that stays taken while a user decides.
import { type Candidate, no, worse, yes } from '#lib/wizard/tree.ts';
import { harmless } from './against-locks.ts';

export const confirming =
  'Confirming is a conditional update, which fails if the reservation has expired or belongs to another buyer. If it fails on a retry, I check whether my first attempt already confirmed it.';

export const reservation: Candidate = {
  id: 'reservation',
  title: 'A reservation, confirmed with a conditional update',
  name: 'Reservation with expiry',
  say: 'I wouldn’t hold a lock while a user decides, so I’d store a reservation with an expiry time and confirm it with a conditional update that checks owner and expiry.',
  detail: `I wouldn’t hold a lock while a user decides. I’d store a reservation with an owner and an expiry time. ${confirming}`,
  because:
    'A transaction should not stay open for minutes, and a lease in another system can expire unnoticed. A reservation is ordinary data. You can query it, it survives restarts, and you check it again when you confirm.',
  watch:
    'When you confirm, check both the owner and the expiry time, using the database’s clock. Let a new buyer take over an expired reservation without waiting for a clean-up job. Authorise the payment, confirm the item, and only then capture the money, so that customers never pay for an item they lost. Reserve several items or nights in one transaction.',
  cost: 'You have to maintain a status, an expiry time and a clean-up job.',
  verdicts: {
    conflict: {
      condition: yes('Reserving and confirming are both conditional updates.'),
      unique: yes('The unique key allows one reservation per item.'),
      repeat: worse('A reservation holds an item for a user. It does not recognise a retry.'),
      edit: worse('It keeps other editors out for minutes, although conflicts are rare.'),
    },
    harm: {
      nothing: harmless,
      waste: worse('A reservation holds an item for a user. Repeatable work does not need that.'),
    },
    guarded: {
      rows: yes('You can store the reservation in the row itself.'),
      external: no('You cannot add a status column to another company’s system.'),
      file: no('A file has no status that other writers would check.'),
      role: no('A leader needs a renewable lease, not a one-off reservation.'),
      job: no('A scheduled job does not wait for a user.'),
      counter: no('A counter has no item to hold for a user.'),
      otherwise: no('A reservation holds an item for a buyer until a fixed deadline.'),
    },
    scope: {
      one: yes('Reserving and confirming are two short transactions.'),
      outside: yes('The external step runs between reserving and confirming. Give it an idempotency key.'),
    },
    regions: {
      one: yes('Only the primary’s clock decides when a reservation expires.'),
      global: yes('The reservation is an ordinary row, and all regions agree on it.'),
      many: worse('First decide which region owns the row. You can then store a reservation there.'),
    },
    hold: {
      moment: worse('You are not waiting for a user, so there is nothing to reserve.'),
      think: yes('A reservation lasts beyond the transaction and expires automatically.'),
      work: worse('A fixed deadline does not suit work of unknown length. The worker needs a lease that it renews.'),
    },
    crowd: {
      few: yes('Each buyer reserves one row.'),
      group: yes('One transaction reserves all the rows or none.'),
      otherwise: yes('Only the buyers who get a reservation go on to pay.'),
    },
    row: {
      one: yes('That row can store the owner and the expiry time.'),
      overlap: yes('A reservation blocks its period just as a booking does.'),
      otherwise: yes('Insert the reservation as a new row, and check your rule in the same serializable transaction.'),
    },
  },
  cases: [
    {
      when: { crowd: ['group'] },
      say: 'I’d reserve all the rows or none in one transaction, with an expiry time, and confirm them with a conditional update that checks owner and expiry.',
      detail: `I’d reserve all the rows in one transaction, in a fixed order, with an owner and an expiry time. If the row count is too low, I roll back. ${confirming}`,
    },
    {
      when: { crowd: ['flood'] },
      say: 'I’d split the stock into shares or one row per unit, reserve a unit with an expiry time, and confirm it with a conditional update that checks owner and expiry.',
      detail: `I’d split the stock into shares. One transaction takes a unit from a share and stores a reservation with an expiry time. With one row per unit, it picks a free one with FOR UPDATE SKIP LOCKED. Expired units go back into stock. ${confirming}`,
    },
    {
      when: { crowd: ['single'] },
      say: 'I’d send all requests for the item through one queue, give the first a reservation with an expiry time, and confirm it with a conditional update.',
      detail: `I’d send all requests for the item through one queue. The first gets a reservation with an expiry time, and the rest are turned away before they reach the database. ${confirming}`,
    },
    {
      when: { row: ['overlap'] },
      say: 'I’d insert a reservation with an expiry time, let PostgreSQL’s exclusion constraint refuse overlapping periods, and confirm it with a conditional update.',
      detail: `I’d insert a reservation with an expiry time, and let an exclusion constraint refuse overlapping periods. The same transaction first removes expired reservations. MySQL has no such constraint, so there I lock the item’s row at read committed, and then search for an overlap. ${confirming}`,
    },
    {
      when: { regions: ['global'], crowd: ['few'] },
      say: 'I’d store a reservation with an expiry time in the database that commits across regions, confirm it with a conditional update, and accept a cross-region round trip for each of the two commits.',
    },
    {
      when: { commit: ['one'], crowd: ['few'] },
      say: 'I’d send every write to the one region that writes, store a reservation with an expiry time there, and confirm it with a conditional update that checks owner and expiry.',
    },
  ],
  alternatives: [
    {
      id: 'conditional-update',
      when: 'Use this if you do not need to hold the item while users decide. The first user to confirm gets it.',
    },
    { id: 'state-machine', when: 'Use this if you can skip the hold, and claim the item only when the user pays.' },
  ],
  lesson: 'seat-14a',
  cites: ['mysql-wl8919'],
};
