// The commands that the real clients have a method for, in the spelling of node-redis. The others write them in lower
// case. Left out are those for geography, vectors, arrays, bits and running a server, which no lock uses.

export type CommandNames = { readonly [client in 'ioredis' | 'nodeRedis' | 'upstash']: string };

const shared = `append copy dbSize decr decrBy del echo eval evalSha exists expire expireAt flushAll flushDb get getDel
  getEx getRange getSet hDel hExists hExpire hExpireAt hExpireTime hGet hGetAll hGetDel hGetEx hIncrBy hIncrByFloat
  hKeys hLen hmGet hPersist hpExpire hpExpireAt hpExpireTime hpTTL hScan hSet hSetEx hSetNX hTTL hVals incr incrBy
  incrByFloat keys lIndex lInsert lLen lMove lPop lPos lPush lPushX lRange lRem lSet lTrim mGet mSet mSetNX persist
  pExpire pExpireAt ping pSetEx pTTL publish rename renameNX rPop rPush rPushX sAdd scan sCard set setEx setNX setRange
  sIsMember sMembers sMove sPop sRem sScan strLen time touch ttl type unlink xAck xAdd xDel xLen xRange xRead
  xReadGroup xTrim zAdd zCard zCount zIncrBy zPopMax zPopMin zRange zRank zRem zRemRangeByRank zRemRangeByScore
  zRevRank zScan zScore`;
const overSockets = `auth blMove blmPop blPop brPop brPopLPush bzPopMax bzPopMin delEx digest expireTime fCall info
  mSetEx pExpireTime role rPopLPush select sPublish wait watch zRangeByScore`;

export const commandNames: CommandNames = {
  ioredis: `${shared} ${overSockets} client cluster config discard eval_ro evalsha_ro function hmset object psubscribe
    pubsub punsubscribe script ssubscribe subscribe sunsubscribe unsubscribe unwatch waitaof zrevrange
    zrevrangebyscore`.toLowerCase(),
  nodeRedis: `${shared} ${overSockets} clientId clientSetName configGet configSet evalRo evalShaRo functionLoad
    pubSubNumSub scriptExists scriptFlush scriptLoad unwatch zRangeByScoreWithScores zRangeWithScores`,
  upstash: `${shared.toLowerCase()} evalRo evalshaRo hmset scriptExists scriptFlush scriptLoad`,
};
