// What the user may ask for, by their own grants (docs/reference/rights.md). The grid decides; this only keeps hopeless buttons away.

const GRANT = /^grant (?<actions>\S+) to \S+ on (?<scope>.+)$/;

/** The scopes that cover a key. Without `keyId`, those that cover a whole cluster. */
function scopesOf({ clusters = [], keyId } = {}) {
  const inCluster = cluster => (keyId ? [`cluster ${cluster}`, `key ${cluster}/${keyId}`] : [`cluster ${cluster}`]);
  return ['grid', ...clusters.flatMap(inCluster)];
}

export function rightsOf(lines) {
  const grants = lines.map(line => GRANT.exec(line).groups);
  const granting = action => grants.filter(grant => grant.actions.split(',').includes(action));

  /** `on` has `clusters` and `keyId`, as an account does. Left out, it is the grid. */
  const has = (action, on) => granting(action).some(grant => scopesOf(on).includes(grant.scope));

  return {
    has,
    hasAnywhere: action => granting(action).length > 0,
    mayPay: account => has('file', account) && has('execute', account),
  };
}
