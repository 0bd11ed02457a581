import { isKustomization, isVendored, isYamlOrJson, parentOf } from './paths'

const toolFile =
  /\/(\.[^/]+|(package|composer|[jt]sconfig|appsettings|launchSettings)(\.[\w.]+)?\.json|[\w-]+-lock\.\w+|mkdocs\.yml)$|\/(\.circleci|\.devcontainer|\.vscode|i18n|locales?)\//
/** With more JSON files than this, most of them are data. */
const jsonFilesMax = 20

/** Returns the YAML and JSON files whose paths suggest that they are no manifests. */
export function unlikelyManifests(root: string, paths: readonly string[]): ReadonlySet<string> {
  const all = paths.filter((path) => isYamlOrJson(path) && !isKustomization(path))
  const isOfTool = (path: string) =>
    isVendored(path, root) || toolFile.test(path.slice(root.length))
  const others = all.filter((path) => !isOfTool(path))
  const json = others.filter((path) => /json$/i.test(path))
  const withYaml = new Set(others.filter((path) => !/json$/i.test(path)).map(parentOf))
  const isData = (path: string) =>
    !withYaml.has(parentOf(path)) && !/k8s|kube|manifest|deploy/i.test(path.slice(root.length))
  const data = json.length > jsonFilesMax && withYaml.size > 0 ? json.filter(isData) : []
  return new Set([...all.filter(isOfTool), ...data])
}
