// The names of locks and checks as people write and dictate them. They match `plain` text: lower case, without hyphens.
import type { Check, Lock } from './design.ts';

export const lockPhrases: readonly (readonly [Lock, RegExp])[] = [
  ['redlock', /red ?lock/],
  [
    'redis',
    /(?:redis|reddis|readis)(?: \w+)? (?:lock|lease|mutex)s?|(?:lock|lease|mutex)(?: \w+){0,4} (?:in|on|from|with|using) redis|set ?n ?x|nx|redisson/,
  ],
  ['zookeeper', /zoo ?keeper|znodes?|curator/],
  ['kubernetes-lease', /(?:kubernetes|k8s) leases?|lease object/],
  ['etcd', /etcd|et ?c d|e t c d|et cetera d|etsy d/],
  ['consul', /consul/],
  ['dynamodb', /dynamo ?(?:db)? (?:lock|lease)/],
  ['raft-log', /raft|paxos/],
  ['lease-row', /(?:lease|locks?) (?:row|table)|shed ?lock/],
  ['lock-file', /lock ?file|lock object/],
  ['advisory', /advisory(?: xact)? locks?/],
  ['sql', /for update|row (?:level )?locks?|lock (?:the|both|those)(?: \w+)? rows?|pessimistic lock\w*/],
  ['serializable', /seriali[sz]able/],
  ['spanner', /spanner/],
  ['queue', /(?:single|one) consumer/],
  [
    'mutex',
    /synchroni[sz]ed (?:block|method)|(?:in process|in memory|local) (?:lock|mutex)|(?<!(?:distributed|redis) )mutex/,
  ],
];

export const unnamedLock =
  /(?:distributed|global|shared) (?:lock|mutex)|(?:take|grab|acquire|get|use|add|hold|put)s? (?:a|the) (?:lock|lease)|leader election/;
export const droppedLock = /(?:drop|remove|skip|ditch|rid of) the (?:\w+ )?lock|no lock/;
export const renewal = /renew\w*|heart ?beat\w*|keep ?alives?|watch ?dog|extend(?:s|ing)?/;

export const checkPhrases: readonly (readonly [Check, RegExp])[] = [
  [
    'token',
    /^(?:fencing|an epoch)(?=\W*$)|fenc(?:ing|e) (?:tokens?|numbers?)|(?:add|use) (?:fencing|an epoch)|(?:refuse|reject)s? (?:\w+ ){0,4}(?:lower|older|stale|old) (?:token|epoch|number)s?/,
  ],
  [
    'conditional',
    /conditional (?:update|write|put)s?|(?:update|write|put) conditional|compare and (?:swap|set)|if match|optimistic (?:lock|concurrency)\w*|version (?:check|column)/,
  ],
  ['unique', /unique (?:constraint|index|key|row)|exclusion constraint/],
  ['idempotency-key', /(?:idem|item) ?poten\w+ (?:key|token)s?/],
  ['atomic', /atomic (?:counter|increment|incr)|(?:^|use |one )incr/],
  [
    'owner',
    /compare and delete|delex|(?:delete|release)s? (?:\w+ ){0,2}only if|only (?:delete|release)s? (?:\w+ ){0,2}if/,
  ],
  [
    'client',
    /(?:re ?)?(?:check|verif|confirm|make sure)\w* (?:\S+ ){0,4}still (?:(?:holds?|ha[sv]e?|owns?) (?:the|its|my) (?:lock|lease)|(?:the )?leader|valid)|(?:re ?)?checks? (?:the|its|my) (?:lock|lease)/,
  ],
];
