// Parts of the engine that a page loads once its cluster is up: the sooner it can be used, the less it has
// to read before. In Node and while developing, all are there from the start.
import fs from 'node:fs'
import { posix as path } from 'node:path'
import type { Plugin } from 'vite'
import { laterDefinitions, schemaByNeed } from './schema-by-need.ts'

/**
 * Modules that nobody uses before a cluster has its add-ons: `kubeadm.ts` says when. What others use while
 * they are evaluated comes before them. Until they are loaded, they export nothing but plain texts and
 * numbers.
 */
const late: readonly string[] = `
add-ons/cloud/metallb/controller
add-ons/cloud/metallb/speaker
add-ons/coredns/coredns
add-ons/ingress/gateway/attach
add-ons/ingress/gateway/controller
add-ons/ingress/nginx/controller
api/apply/managers
api/kinds/admission/pod-security/baseline-rules
api/kinds/admission/pod-security/restricted-rules
api/kinds/admission/service-allocation
api/kinds/later-kinds
api/kinds/policy/quota-usage
api/machinery/image-tags
api/machinery/json-patch
api/machinery/openapi
api/machinery/table
api/machinery/time-zones
cli/kubectl/kubectl
cli/login/kubeadm/kubeadm
cli/login/machine-computer
cli/workstation/kubectl-program
cli/workstation/single-program
cli/workstation/terminal-shell
cli/workstation/typed-shell
cli/workstation/workstation
cluster/add-ons/cluster-autoscaler
cluster/add-ons/gateway
cluster/add-ons/ingress-nginx
cluster/add-ons/metallb
cluster/build-image
cluster/commands
cluster/inspection
cluster/message-labels
cluster/traffic
control-plane/apiserver/handlers/apply
control-plane/apiserver/handlers/proxy
control-plane/controllers/certificate-signing/certificate
control-plane/controllers/cronjob/plan
control-plane/controllers/deployment/rollout
control-plane/controllers/endpoints/plan
control-plane/controllers/endpointslice/plan
control-plane/controllers/job/indexes
control-plane/controllers/job/ledger
control-plane/controllers/job/next-pods
control-plane/controllers/job/plan
control-plane/controllers/job/status
control-plane/controllers/namespace/plan
control-plane/controllers/pod-autoscaler/plan
control-plane/controllers/statefulset/plan
hosts/engine/restore/restore
node/kubelet/connection-server
node/kubelet/prober
node/runtime/container-files
node/runtime/programs
userland/dns/message
userland/images/bases/programs
userland/images/families/all
userland/shell/language/typing/place
userland/shell/process-table
userland/shell/programs/system/journalctl
`
  .trim()
  .split('\n')
  .map((name) => `src/${name}.ts`)

/** Packages that come late, with what is used of them. */
const packages: { readonly [name: string]: readonly string[] } = {
  fflate: ['Gunzip', 'Gzip', 'gunzipSync', 'gzipSync'],
  yaml: ['Composer', 'Lexer', 'Parser', 'stringify', 'YAMLError'],
}

const exported = /^export (?:const|(?:async )?function\*?|class) (\w+)/gm
const plain = /^export const \w+ = (?:'[^']*'|[\d_]+)$/gm
const loader = 'virtual:late-modules'
/** Its last part is the name of the file. */
const all = '\0engine/late-engine'
const standIn = '\0stands-in-for:'
const filler = '\0fills:'

/** `import { loadLate } from 'virtual:late-modules'`. `entry`: the worker that begins without them. */
export function lateModules(entry?: string): Plugin[] {
  let root = ''
  let isSplit = false
  const idOf = (name: string) => (name.startsWith('src/') ? path.join(root, name) : name)
  const nameOf = (id: string, importer: string) => {
    const file = id.startsWith('.') ? `${path.join(path.dirname(importer), id)}.ts` : id
    const name = file.startsWith(`${root}/`) ? file.slice(root.length + 1) : file
    return late.includes(name) || Object.hasOwn(packages, name) ? name : undefined
  }
  const standFor = (name: string) => {
    const used = packages[name]
    if (used) return stand(used)
    const source = fs.readFileSync(idOf(name), 'utf8')
    const others = Array.from(source.replace(plain, '').matchAll(exported), ([, one = '']) => one)
    return [stand(others), ...(source.match(plain) ?? [])].join('\n')
  }
  const splitting: Plugin = {
    name: 'late-modules',
    enforce: 'pre',
    configResolved(config) {
      root = config.root
    },
    buildStart({ input }) {
      isSplit = entry !== undefined && JSON.stringify(input).includes(entry)
    },
    resolveId(id, importer = '') {
      if (id === loader) return `\0${loader}`
      if (id.startsWith(standIn) || id.startsWith(filler) || id === all) return id
      const name = isSplit && !importer.startsWith(filler) ? nameOf(id, importer) : undefined
      return name === undefined ? undefined : standIn + name
    },
    load(id) {
      if (id === `\0${loader}`) return isSplit ? loadsAll : loadsNothing
      if (id === all) {
        const modules = [...Object.keys(packages), ...late].map((name) => filler + name)
        return [laterDefinitions, ...modules].map(importOf).join('\n')
      }
      if (id.startsWith(standIn)) return standFor(id.slice(standIn.length))
      if (!id.startsWith(filler)) return undefined
      const name = id.slice(filler.length)
      return fill(JSON.stringify(idOf(name)), JSON.stringify(standIn + name))
    },
  }
  return entry === undefined ? [splitting] : [splitting, schemaByNeed(() => isSplit)]
}

const loadsAll = `export const loadLate = () => import(${JSON.stringify(all)})`
const loadsNothing = 'export const loadLate = undefined'
const importOf = (id: string) => `import ${JSON.stringify(id)}`

/** Whoever imports these names sees what they stand for from then on. */
const stand = (names: readonly string[]) =>
  `export let ${names.join(', ')}
export function fill(module) { ({ ${names.join(', ')} } = module) }`

const fill = (module: string, placeholder: string) =>
  `import * as module from ${module}
import { fill } from ${placeholder}
fill(module)`
