const namePattern = /^[a-z0-9]([-a-z0-9]*[a-z0-9])?(\.[a-z0-9]([-a-z0-9]*[a-z0-9])?)*$/
/** Leaves a chart ten characters for suffixes within a DNS label. */
const nameLengthMax = 53

/** Helm's `ValidateReleaseName`. Undefined if the name is valid. */
export function releaseNameError(name: string): string | undefined {
  if (name.length <= nameLengthMax && namePattern.test(name)) return undefined
  const rule = `invalid release name, must match regex ${namePattern.source} and the length must not be longer than ${nameLengthMax}`
  return `release name "${name}": ${name ? rule : 'no name provided'}`
}
