// The lint rules for `Chart.yaml`.

import { goType } from '../../../std/go-template/values'
import type { Fields } from '../../../std/plain-object'
import type { ChartMetadata } from '../chart/chart'
import { metadataStruct } from '../chart/metadata'
import { parseVersion } from '../templates/semver'
import type { LintFinding } from './finding'

const requestUrl = /^[a-z][a-z\d+.-]*:/i

/** `raw` is the file as it was parsed, with its unknown fields and original types. */
export function* lintChartFile(
  metadata: Partial<ChartMetadata>,
  raw: Fields,
): Generator<LintFinding> {
  const { name, apiVersion = '', version = '', icon } = metadata
  const known = Object.keys(metadataStruct.fields).map((field) => field.toLowerCase())
  const unknown = Object.keys(raw).find((key) => !known.includes(key.toLowerCase()))
  if (unknown) {
    const reason = `error unmarshaling JSON: while decoding JSON: json: unknown field "${unknown}"`
    yield ['WARNING', `failed to strictly parse chart metadata file\n\t${reason}`]
  }
  if (!name) yield ['ERROR', 'name is required']
  if (name?.includes('/')) yield ['ERROR', `chart name "${name}" is invalid`]
  if (apiVersion !== 'v1' && apiVersion !== 'v2') {
    const problem = apiVersion ? `'${apiVersion}' is not valid` : 'is required'
    yield ['ERROR', `apiVersion ${problem}. The value must be either "v1" or "v2"`]
  }
  for (const key of ['version', 'appVersion']) {
    if (raw[key] === undefined || typeof raw[key] === 'string') continue
    yield ['ERROR', `${key} should be of type string but it's of type ${goType(raw[key])}`]
  }
  if (!version) yield ['ERROR', 'version is required']
  else if (!parseVersion(version)) yield ['ERROR', `version '${version}' is not a valid SemVer`]
  const maintainer = maintainerProblem(metadata)
  if (maintainer) yield ['ERROR', maintainer]
  const source = metadata.sources?.find((url) => !requestUrl.test(url))
  if (source !== undefined) yield ['ERROR', `invalid source URL '${source}'`]
  if (!icon) yield ['INFO', 'icon is recommended']
  else if (!requestUrl.test(icon)) yield ['ERROR', `invalid icon URL '${icon}'`]
  const [actual, needed] = [`apiVersion '${apiVersion}'`, "valid in apiVersion 'v2'"]
  if (apiVersion !== 'v2' && metadata.type) {
    yield ['ERROR', `chart type is not valid in ${actual}. It is ${needed}`]
  }
  if (apiVersion !== 'v2' && metadata.dependencies) {
    yield [
      'ERROR',
      `dependencies are not valid in the Chart file with ${actual}. They are ${needed}`,
    ]
  }
  if (!parseVersion(version) || !/^((0|[1-9]\d*)\.){2}(0|[1-9]\d*)\b/.test(version)) {
    yield ['WARNING', `version '${version}' is not a valid SemVerV2`]
  }
}

function maintainerProblem({ maintainers = [] }: Partial<ChartMetadata>): string | undefined {
  if (!maintainers.every(Boolean)) return 'a maintainer entry is empty'
  for (const { name, email, url } of maintainers) {
    if (!name) return 'each maintainer requires a name'
    const owner = `for maintainer '${name}'`
    if (email && !/^[^\s@]+@[^\s@.]+\.[^\s@]+$/.test(email))
      return `invalid email '${email}' ${owner}`
    if (url && !/^[^\s.:]+[.:]\S+$/.test(url)) return `invalid url '${url}' ${owner}`
  }
  return undefined
}
