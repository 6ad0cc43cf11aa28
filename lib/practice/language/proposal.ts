// Tells what the speaker proposes from what they only describe. People tell the bug before the fix: as a story, a
// supposition, the naive way, or an option that they turn down.
import { perObject } from '#lib/memo.ts';
import { anyOf, find, type Span, sentencesOf, spanOf, textOf } from './clauses.ts';
import { isCommentedOn, isRemark, speaks } from './remarks.ts';
import { type Parsed, stanceAt } from './stance.ts';

const story = anyOf(
  '(?<!(?:when|while|because|that|though|if|as|where|what|until) )(?:i|we|it|they|sdk|team|code) (?:had|tried|were|was|renewed|kept)',
  '(?:i|we) once(?! (?:an?|every|per|each) )|at first|(?:first|old|previous) (?:version|design)|kept \\w+ing',
  '^(?:i|we|someone|somebody) (?:first )?(?:started|began|assumed|thought|did|ran|replaced|patched|removed|deleted)|at my (?:last|old|previous)',
);
const storyTurn = anyOf('now|so (?:i|we)|(?:i|we) would|these days');
const storyReach = 14;

/** What follows these is a bad design, also in the next sentences. “Cause” is read as “because”. */
const badDesign = anyOf(
  '(?:naive|buggy|broken|unsafe|wrong|bad|flawed|racy) (?:\\w+ )?(?:way|approach|version|code|solution|implementation|design|flow|path|pattern|one)|naively|anti ?pattern',
  '(?:the|a|one) (?:\\w+ )?(?:bug|problem|race|race condition|danger|trap|pitfall|mistake|flaw|failure mode|root because) (?:here |today )?(?:is|was|would be|happens|comes|occurs|with)(?! (?:solved|fixed|gone|rare|not|impossible))',
  'what (?:went|goes|can go|could go) wrong|what not to do|(?:start with|here is|first) the (?:failure|bug|problem|race)|how (?:it|this|that) (?:fails|breaks)|^(?:the )?(?:bug|problem|pitfall|mistake|wrong|bad)(?! (?:solved|gone))',
  '(?:current|existing|original|old|legacy) (?:code|system(?! time| clock)|implementation|flow)|^(?:today|right now|currently|originally|initially|previously|last year) (?:we|the|it|they|each|every)',
);
const supposes = anyOf(
  '^(?:(?:so|now|but|and|ok) )?(?:suppose(?: i| we)?|imagine(?! an? ))',
  '(?:if|had) (?:i|we|you) (?:were|had|did|used|took|kept|held|sent|relied|trusted|checked|treated)',
  '(?:my|the) first (?:thought|idea|instinct|attempt)',
);
/** An option, if a “but” follows. */
const option = anyOf(
  '(?:i|we|you|one) (?:could|might)(?! not)|(?:one|another|an|the first|the other) (?:option|way|approach|idea|alternative)|alternatively',
);
const objection = anyOf('but|however|though|unfortunately|except|the (?:trouble|catch|problem|downside)');
const retracts = anyOf(
  'on second thoughts?|(?:i|let me) take that back|forget (?:that|what i said)|never mind|hang on no|^(?:no|wait) (?:no )?that (?:is|would|does|will)',
);
/** The speaker turns to their own design. */
const turn = anyOf(
  'instead|so (?:i|we|you|use|the fix)|(?:i|we) (?:would|will|use|prefer|choose|go)|therefore|that is why|(?:the|my|a|to) (?:\\w+ )?(?:fix|solution|cure|remedy)|^(?:fix|solution|better|good|right|correct|use|so|now)|to (?:avoid|prevent|stop|solve)',
);

const harm = anyOf(
  '(?:charged?|charges|charging|billed|bills?|sold|sells?|booked|books?|sent|sends?|runs?|pays?|paid|processed|executed|granted|spent) (?:\\w+ ){0,3}twice',
  '(?:moves|charged|billed|paid) again|(?:two|several|multiple) leaders|leader on each side|double (?:charg|book|sell|sold|spend|bill|sale)\\w*|overs(?:ell|old)\\w*|overbook\\w*|overdra\\w+|go(?:es)? negative|duplicate (?:charges?|payments?|bookings?|emails?)',
  'races?|racy|toctou|lost updates?|phantoms?|dual write problem|deadlocks?|corrupt\\w*|split brain|(?:waits?|waiting) (?:for|on) (?:the|each) other|stampede|thundering herd|data loss',
  '(?:both|two (?!rows)\\w+) (?:\\w+ ){0,2}(?:see|read|pass|think|believe|succeed|win|get|book|hold|acquire|proceed)',
  '(?:stuck|locked|held|blocked|blocks|stays?|leaves|waits?) (?:\\w+ ){0,3}(?:forever|for good|indefinitely)|crash (?:blocks|leaves|loses)|never (?:expires(?! under| during| while| mid)|released|freed)',
  '(?:delet|releas|remov|free|overwrit|eras|wip|extend)\\w* (?:\\w+ )?(?:(?:someone|somebody) else|another \\w+ is|the (?:other|new|next) \\w+ is|b is)',
  '(?:is|are|gets?|be) (?:silently )?(?:lost|overwritten)|dangerous|risky|unsafe|exhausts?|ties up|falls over|bottleneck|goes wrong|breaks',
);
/** Before a harm, these say that it does not happen. */
const averts = anyOf(
  'not|no|never|nobody|nothing|(?:prevent|avoid|stop|eliminat|solv|fix|protect|guard|catch|handl|clos|rule|refus|reject|detect|remov)\\w*|against|loses|loser|(?<!write )wins',
);
const accepts = anyOf(
  'fine|ok|okay|acceptable|harmless|accept|refund\\w*|live with|who cares|rare|rarely|unlikely|whatever|no big deal|cancel\\w*',
);
/** These open a case whose outcome is the harm. */
const opensCase = anyOf(
  '^(?:(?:so|but|and|because) )?(?:if|when|(?:let is )?say|consider|picture|imagine|without|with(?= (?:a |an )?(?:plain|simple|separate|no|just|only|ttl|lease)))|otherwise|or else',
);
/** A design is the subject of its harm: “checking first would sell it twice”. */
const causes = anyOf('(?:would|could|can|may|might) (?:lead|cause|let|allow|result)|leads? to|causes?|risks|invites');

function harmsIn({ words }: Parsed, sentence: Span): Span[] {
  const isAccepted = (from: number) => accepts.test(textOf(words, { from, to: Math.min(sentence.to, from + 12) }));
  return find(words, sentence, harm).filter(
    ({ from, to }) =>
      !averts.test(textOf(words, { from: Math.max(sentence.from, from - 5), to: from })) &&
      !/ (?:not|never) /.test(textOf(words, { from, to })) &&
      !/^(?:(?:is|are|can|will) )?(?:not|never|impossible|gone|free)/.test(textOf(words, { from: to, to: to + 2 })) &&
      !isAccepted(to),
  );
}

/** In words. A longer sentence is speech without full stops, where an aside ends sooner. */
const maxSentence = 45;
const reachIn = ({ from, to }: Span): number => (to - from > maxSentence ? 10 : 36);

function asidesIn(parsed: Parsed, sentences: readonly Span[], at: number): Span[] {
  const { words } = parsed;
  const sentence = sentences[at]!;
  const all = (pattern: RegExp) => find(words, sentence, pattern);
  const upToTurn = ({ from, to }: Span, more = 0): Span => {
    const reach = sentences.slice(at, at + 1 + more);
    const turns = reach.flatMap((one) => find(words, one, turn)).filter((one) => one.from >= to);
    return { from, to: Math.min(turns[0]?.from ?? reach.at(-1)!.to, to + reachIn(sentence)) };
  };
  const harms = harmsIn(parsed, sentence);
  const endsInHarm = (span: Span) => harms.some(({ from }) => from > span.from && from < span.to);
  const next = sentences[at + 1];
  const isHarmNext = next !== undefined && harmsIn(parsed, next).length > 0;
  const isHeading = ({ to }: Span) => sentence.to - to <= 3;
  const turnedDown = all(option).flatMap((one) => {
    const [but] = find(
      words,
      { from: one.to, to: Math.min((next ?? sentence).to, one.to + reachIn(sentence)) },
      objection,
    );
    return but && but.from <= sentence.to ? { from: one.from, to: but.from } : [];
  });
  return [
    ...all(badDesign).map((one) => upToTurn(one, isHeading(one) || isHarmNext ? 1 : 0)),
    ...all(supposes).map((one) => upToTurn(one)),
    ...all(opensCase)
      .map((one) => upToTurn(one))
      .filter(endsInHarm),
    ...all(causes)
      .filter((one) => endsInHarm({ from: one.from, to: one.to + 6 }))
      .map(({ from, to }) => ({ from: Math.max(sentence.from, from - storyReach), to }))
      .filter((span) => !speaks.test(textOf(words, span))),
    ...turnedDown,
    ...all(retracts).map(({ from }) => {
      const before = from === sentence.from ? sentences[at - 1] : sentence;
      return { from: Math.max(before?.from ?? from, from - 2 * storyReach), to: from };
    }),
  ];
}

type Outline = { readonly sentences: readonly Span[]; readonly asides: readonly Span[] };

const outlineOf = perObject((parsed: Parsed): Outline => {
  const sentences = sentencesOf(parsed.clauses).map(spanOf);
  return { sentences, asides: sentences.flatMap((_, at) => asidesIn(parsed, sentences, at)) };
});

/** The word is in a story, a supposition, a description of the bug, or an option that is turned down. */
export function isDescribed(parsed: Parsed, at: number): boolean {
  const { sentences, asides } = outlineOf(parsed);
  const sentence = sentences.find(({ to }) => to > at)!;
  const near = { from: Math.max(sentence.from, at - storyReach), to: Math.min(sentence.to, at + storyReach) };
  const isStory =
    story.test(textOf(parsed.words, near)) && !storyTurn.test(textOf(parsed.words, { from: near.from, to: at }));
  return isStory || asides.some(({ from, to }) => from <= at && at < to);
}

/** A sentence that starts like this is about a design: “Locking the table …”, “If each server …”. */
const discusses = anyOf(
  '^(?:(?:and|but|so|just|simply|even) )?(?:(?!during|nothing|something|anything|everything|booking|billing|fencing)\\w{3,}ing|with an?|if (?:i|we|you|each|every|all|both) (?!(?:\\w+ )?(?:not|get|lose|see|find)))',
);
const criticises = anyOf(
  'but|yet|(?<!(?:i|we|you) )would(?! (?:do|see|know|be (?:fine|enough|safe)))|(?:looks?|sounds?|seems?) (?!at|for|up|in|if|whether)\\w+|(?:works?|great|fine|holds) until',
  'only (?:\\w+ )?(?:works|covers|guards|protects|helps|makes|improves|moves|hides)|(?:covers|guards|protects) (?:just|only|nothing)|too (?!low|old)\\w+|worse|defeats?|collapses(?! both| them| the| dup)|overloads?',
  'no use|for nothing|no sense|so no|hard (?:no|pass)|nightmare|rookie|mistaken?|(?:real|a|the) bug|bad|wrong|must avoid|single point of failure|do(?:es)? nothing|will not do|falls? apart|for no reason|learne?[dt]|backwards|fails? badly|misses|not (?:mean|make|stop|keep|enough|help|work|fix|close|trust)',
);
const distances = anyOf(
  'argue against|stay away|careful|beware|resist|(?:lead|architect|reviewer|manager|doc|answer|other|blog|posts?) (?:\\w+ )?(?:says?|said|asked|wanted|does|is)|myth|you will hear',
  'the (?:challenge|goal|aim|requirement|hard part) is|not \\w+ (?:\\w+ ){1,5}or an?|not that',
  '(?:someone|somebody|he|she|colleague|coworker|manager|team|our (?:\\w+ )?\\w+|then we) (?:once |first )?(?:had|was|wanted|tried|proposed|argued|held|treated)|we (?:first |also )?(?:used|believed|keyed)|(?:first|early) (?:draft|attempt|build|fix)',
);
/** The sentence before this one was not the last word. */
const corrects = anyOf(
  '^(?:but|however|instead|unfortunately|better|that is why|(?:the|a) (?:\\w+ )?(?:fix|problem|trouble|catch|solution)|to (?:avoid|fix|prevent|solve) (?:this|that))',
);
/** All that comes before this is the bug. */
const concludes = anyOf(
  '^(?:the |my )?(?:lesson|fix|solution|root because|moral)|^(?:that|this) (?:is|was) the (?:because|bug|problem)',
);
const endorses = anyOf(
  '(?:nothing|nobody|no one) (?:else )?can',
  '(?<!(?:not|never|looks?|sounds?|seems?) )(?:fine|safe|enough|sufficient|harmless|ok|okay|acceptable|plenty|guarantees?|ensures?|solves?|rules out|takes care|will do|safe[rs]t?|prevents|handles|redundant|pointless|unnecessary|over engineering)',
  '(?:so|hence) (?:\\w+ ){0,4}(?:never|nobody|nothing|only (?:ever )?one|always|exactly|can not|no(?! (?:i|we|thanks)) \\w+)',
);

/** Without a speaker, these tell how a run goes wrong: “A stalls, B takes the lock, then A deletes it”. */
const narrates = anyOf(
  '(?:worker|client|server|process|thread|node|request|user|pod|instance) (?:a|b|1|2)|b (?:takes|gets|acquires|reads|is)|two (?!phase|seconds|minutes|hours|commands|calls|steps)\\w+s (?:\\w+ )?(?:read|see|check|get|select|run|try|call|arrive)',
  'in between|between (?:the|those|these) two|meanwhile|in the meantime|pauses(?= and| then)|stalls|freezes|wakes(?! from)|may|might|could(?! not)',
  '^an? (?:\\w+ ){1,8}(?:means|leaves|lets|allows)',
);

/** The words before the end of the span and after its start, as far as they bear on it. */
function surroundingsOf(parsed: Parsed, span: Span) {
  const { sentences } = outlineOf(parsed);
  const at = sentences.findIndex(({ to }) => to >= span.to);
  const sentence = sentences[at]!;
  const reach = reachIn(sentence);
  const text = (from: number, to: number) =>
    textOf(parsed.words, { from: Math.max(from, sentence.from), to: Math.min(to, sentence.to) });
  const before = text(span.from - reach, span.to);
  const after = text(span.from + 1, span.to + reach);
  const around = text(span.from - reach, span.to + reach);
  const opening = parsed.clauses.find(({ from }) => from === sentence.from)!;
  const isInOpening = span.from < opening.to;
  const isPremise =
    (span.to <= opening.to && opening.to < sentence.to && /^(?:if|without) /.test(before)) ||
    (/^without /.test(before) && !speaks.test(before));
  const next = sentences[at + 1];
  const isConcluded = sentences
    .slice(at + 1)
    .some(({ from }) => concludes.test(textOf(parsed.words, { from, to: from + 4 })));
  const harms = sentences.slice(at, at + 2).flatMap((one) => harmsIn(parsed, one));
  return {
    leadsToHarm: harms.some(({ from }) => from > span.from && from < span.to + reach),
    isRemarked:
      (isCommentedOn(parsed.words, span, sentence) && !(next && endorses.test(textOf(parsed.words, next)))) ||
      isRemark(
        parsed.words,
        span,
        { from: Math.max(sentence.from, span.from - reach), to: Math.min(sentence.to, span.to + reach) },
        next,
      ) ||
      (!speaks.test(before) && harms.some(({ from }) => from <= span.from && from > span.from - reach)),
    isDiscussed:
      isPremise || (isInOpening && discusses.test(before)) || (narrates.test(around) && !speaks.test(around)),
    isCriticised: criticises.test(after),
    isDistanced:
      isConcluded || distances.test(before) || (next !== undefined && corrects.test(textOf(parsed.words, next))),
    isEndorsed:
      endorses.test(after) &&
      !/ (?:but|until|which is (?:not|less)) /.test(after) &&
      !/\b(?:might|may) think /.test(before),
  };
}

/** The speaker may be weighing these words, or warning of them, although they do not say so outright. */
export function isInDoubt(parsed: Parsed, span: Span): boolean {
  const { leadsToHarm, isDiscussed, isCriticised, isDistanced, isRemarked, isEndorsed } = surroundingsOf(parsed, span);
  return leadsToHarm || isDistanced || ((isDiscussed || isCriticised || isRemarked) && !isEndorsed);
}

/** The speaker says what is bad about these words: “Deleting the key blindly frees somebody else’s lock”. */
export function isWarning(parsed: Parsed, span: Span): boolean {
  const { leadsToHarm, isDiscussed, isCriticised, isEndorsed } = surroundingsOf(parsed, span);
  const described = parsed.words.slice(span.from, span.to).filter((_, at) => isDescribed(parsed, span.from + at));
  return 2 * described.length > span.to - span.from || (isDiscussed && (leadsToHarm || isCriticised) && !isEndorsed);
}

/** The word is used in the speaker's own design: not denied, only described, or in an “if” that opens its sentence. */
export function isProposed(parsed: Parsed, at: number): boolean {
  const own = parsed.clauses.find(({ to }) => to > at)!;
  const opens = outlineOf(parsed).sentences.some(({ from }) => from === own.from);
  const isSupposed = opens && /^if (?!not|redis|r )/.test(textOf(parsed.words, own));
  return stanceAt(parsed, at) === 'used' && !isSupposed && !isDescribed(parsed, at);
}
