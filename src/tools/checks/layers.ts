// The import rules, which `check-layers.ts` enforces: `npm test -- layers`.
import path from 'node:path'
import { listFiles } from '../project-files.ts'

/**
 * The import table: each component's directory below `src`, and what it may import, types included.
 * An entry is the name of a component, optionally followed by a pattern for some of its modules.
 * A row may name only rows below it, so components can't form a cycle. Every component may
 * import `std`.
 */
const table: Record<string, string[]> = {
  ui: [
    'worker/(client|(attached|waiting)-client|delayed-transport|lab-calls|protocol|request-handler)',
    'worker/(apply-copy|download/(clone|github|own-files|route)|trial-worker)',
    'what-if/(cluster-changes|fixes|pool|report|run-report|shortcut|text|trial)',
    'manifest',
    'live-class',
    'workshops',
    'lessons',
    'page-loader',
    'shell/language/(source|history-expansion)',
    'import-export',
    'explain',
    'lab',
    'client',
    'api',
    'sim/actions',
  ],

  'hosts/command': [
    'worker',
    'live-class',
    'workshops',
    'lessons',
    'what-if',
    'import-export/app',
    'cluster',
    'kubectl',
    'cobra/failure',
    'shell/streams',
    'files',
    'lab',
    'client',
    'api',
    'sim',
  ],
  'hosts/worker': [
    'workshops/format/(links|workshop)',
    'what-if',
    'page-loader',
    'cluster',
    'helm/editor/inspect',
    'workstation/(foresee-gap|shell-modules)',
    'import-export',
    'explain',
    'lab',
    'client',
    'api',
    'sim',
  ],

  tools: ['lessons/(format/example-entries|search/search-index|terms/terms)'],

  'teaching/live-class': ['lab/commands/checks'],

  'teaching/workshops': [
    'lessons/(format/markdown|play/send)',
    'shell/language/source',
    'import-export/app',
    'lab',
    'client',
    'api',
    'sim/(gap-record|time)',
  ],

  'teaching/lessons': [
    'page-loader/site-files',
    'shell/language/source',
    'lab',
    'client/(request|transport)',
    'api',
    'sim/time',
  ],

  'teaching/what-if': [
    'manifest/additions',
    'cluster',
    'import-export',
    'lab',
    'client',
    'api',
    'sim',
  ],

  manifest: ['explain', 'lab', 'api'],

  'page-loader': [],

  'engine/cluster': [
    'workstation',
    'login',
    'kubectl/(environment|printers/natural-order)',

    'coredns',
    'flannel',
    'ingress',
    'local-storage',
    'operator',
    'scripts',
    'csi',
    'metrics-server',
    'cloud',
    'kubelet',
    'runtime',
    'network',
    'images',
    'shell/(execute|gzip|lazy-program|process)',
    'linux',
    'dns/resolver',
    'net',
    'files',
    'apiserver',
    'controllers',
    'scheduler',
    'etcd',
    'raft',
    'import-export',
    'explain',
    'lab',
    'client',
    'api',
    'sim',
  ],

  'engine/terminal-tools/workstation': [
    'login',
    'helm',
    'kubectl',
    'cobra',
    'runtime',
    'images',
    'shell',
    'net',
    'files',
    'lab/(commands/(docker|parse-command)|host/clone)',
    'lab/(inspections/(charts|inspection|lines)|commands/commands|lesson-checks/words|spec)',
    'client',
    'api',
    'sim',
  ],
  'engine/terminal-tools/login': [
    'kubectl/pods/background-read',
    'cobra',
    'runtime',
    'network/(endpoints|kernel|proxy-settings|rules|rule-table|virtual-servers)',
    'images/(bases/base|packages/apt|servers/lines)',
    'shell',
    'linux',
    'net',
    'files',
    'etcd/(client|rpc|responses|data-files|initial-cluster|member-data|mvcc/versions)',
    'client',
    'api',
    'sim',
  ],
  'engine/terminal-tools/helm': [
    'kubectl',
    'cobra',
    'lab/inspections/charts',
    'shell',
    'net',
    'codecs',
    'files',
    'client',
    'api',
    'sim',
  ],
  'engine/terminal-tools/kubectl': [
    'cobra',
    'shell/(process|streams)',
    'net',
    'codecs',
    'files',
    'client',
    'api',
    'sim/(task|time)',
  ],
  'engine/terminal-tools/cobra': [
    'shell/streams',
    'files/errno',
    'api/machinery/not-simulated',
    'sim/task',
  ],

  'engine/add-ons/coredns': ['runtime/pod-program', 'net', 'dns', 'client', 'api', 'sim'],
  'engine/add-ons/flannel': [
    'in-cluster',
    'runtime/pod-program',
    'linux',
    'net',
    'files',
    'client',
    'api',
    'sim',
  ],
  'engine/add-ons/local-storage': [
    'in-cluster',
    'runtime/pod-program',
    'files',
    'client',
    'api',
    'sim',
  ],
  'engine/add-ons/operator': ['in-cluster', 'runtime/pod-program', 'client', 'api', 'sim'],
  'engine/add-ons/scripts': [
    'in-cluster',
    'runtime/pod-program',
    'net',
    'lab/inspections/scripts',
    'client',
    'api',
    'sim',
  ],
  'engine/add-ons/ingress': [
    'in-cluster',
    'runtime',
    'images',
    'net',
    'codecs',
    'files',
    'lab/traffic/hops',
    'client',
    'api',
    'sim',
  ],
  'engine/add-ons/csi': [
    'in-cluster',
    'runtime/pod-program',
    'files',
    'lab/(spec|commands/stand-ins|state)',
    'client',
    'api',
    'sim',
  ],
  'engine/add-ons/cloud': [
    'lab/(spec|state)',
    'runtime/pod-program',
    'net',
    'client',
    'api',
    'sim',
  ],
  'engine/add-ons/metrics-server': [
    'in-cluster',
    'runtime/pod-program',
    'images/servers/http',
    'net',
    'files',
    'client',
    'api',
    'sim',
  ],
  'engine/add-ons/in-cluster': [
    'runtime/pod-program',
    'images/servers/times',
    'files',
    'client',
    'api',
    'sim',
  ],

  'engine/node/kubelet': [
    'runtime/cri',
    'net/(host-server|network|nfs|statuses)',
    'linux',
    'files',
    'lab/calls/(behavior|call)',
    'client',
    'api',
    'sim',
  ],
  'engine/node/runtime': [
    'images',
    'shell',
    'linux',
    'net',
    'dns',
    'files',
    'lab/(calls|commands/(docker|dockerfile|registries|stand-ins))',
    'api',
    'sim',
  ],
  'engine/node/network': [
    'linux',
    'net',
    'dns',
    'lab/(traffic/hops|spec/storage-driver)',
    'client',
    'api',
    'sim',
  ],

  'engine/userland/images': ['shell', 'net', 'codecs', 'files', 'lab/calls', 'api', 'sim'],
  'engine/userland/shell': [
    'linux',
    'net',
    'dns',
    'codecs',
    'files',
    'lab/calls/call',
    'api/pki',
    'api/machinery/(not-simulated|time)',
    'sim',
  ],
  'engine/userland/linux': ['files', 'sim'],
  'engine/userland/net': ['files/(tree|walk)', 'lab/traffic/hops', 'api/pki', 'sim'],
  'engine/userland/dns': ['sim'],
  'engine/userland/codecs': ['sim/time'],
  'engine/userland/files': ['api/pki/files', 'sim'],

  'engine/control-plane/apiserver': ['etcd/(client|rpc)', 'client', 'api', 'sim'],
  'engine/control-plane/controllers': ['client', 'api', 'sim'],
  'engine/control-plane/scheduler': ['client', 'api', 'sim'],
  'engine/control-plane/etcd': ['raft', 'api/(pki|machinery)', 'sim'],
  'engine/control-plane/raft': [],

  'engine/import-export': ['explain', 'lab', 'client/request', 'api'],
  'engine/explain': ['lab', 'client/causes', 'client/rules', 'api', 'sim'],
  'engine/lab': ['client/(request|connection)', 'api', 'sim'],
  'engine/client': ['api', 'sim'],
  'engine/api': ['sim/lazy-module'],
  'engine/sim': [],
  'engine/std': [],
}

/**
 * The layers of `src/ui`, highest first: the app shell and the player, the features, and what they share.
 * A directory may import only the layers below its own, so features can't import each other.
 */
const uiLayers = [
  ['app', 'player', 'manual'],
  [
    'stage',
    'editor',
    'explain-panel',
    'lessons',
    'join',
    'inspector',
    'tables',
    'timeline',
    'clock',
    'filter',
    'narrator',
    'setup',
    'welcome',
    'palette',
    'remedies',
    'what-if',
    'review',
    'runs',
    'import-export',
    'terminal',
    'browser',
  ],
  ['marks'],
  ['commands'],
  ['kinds'],
  ['session'],
  ['base'],
]

const components = Object.keys(table)
const testFile = '\\.test\\.tsx?$'

/**
 * Expands one of `component`'s entries in the import table to a path below `src`. Throws unless the
 * entry names a component in a lower row.
 */
function resolveEntry(component: string, entry: string) {
  const [name, ...modules] = entry.split('/')
  const below = components.slice(components.indexOf(component) + 1)
  const target = below.find((directory) => path.basename(directory) === name)
  if (target) return [target, ...modules].join('/')
  throw new Error(`The import table lets ${component} import ${name}, which is not a row below it.`)
}

/**
 * Throws unless the import table's rows for each directory at this depth are adjacent, so that the
 * table also orders those directories.
 */
function assertRowsAreGrouped(depth: number) {
  const tops = components.map((directory) => directory.split('/', depth).join('/'))
  const stray = components.find((_, i) => tops.indexOf(tops[i]!) < i && tops[i - 1] !== tops[i])
  if (stray) throw new Error(`In the import table, move ${stray} next to the rows of its siblings.`)
}

/** Throws if a source file is in a directory that no rule covers. */
function assertEveryDirectoryIsListed() {
  const listed = [
    ...components.filter((directory) => directory !== 'ui').map((directory) => `${directory}/`),
    ...uiLayers.flat().map((directory) => `ui/${directory}/`),
    'ui/main.ts',
    'ui/testids.ts',
    // The test harness may import anything, and only tests may import it.
    'testing/',
  ]
  const stray = listFiles('src')
    .map((file) => file.slice('src/'.length))
    .find((file) => /\.[mc]?[jt]sx?$/.test(file) && !listed.some((start) => file.startsWith(start)))
  if (stray) throw new Error(`src/${stray}: add its directory to the import table or to uiLayers.`)
}

assertRowsAreGrouped(1)
assertRowsAreGrouped(2)
assertEveryDirectoryIsListed()

const componentRules = Object.entries(table).map(([component, entries]) => {
  const allowed = [
    component,
    'engine/std',
    ...entries.map((entry) => resolveEntry(component, entry)),
  ]
  return {
    name: `${path.basename(component)}-imports`,
    comment: `src/${component} may import: ${[...entries, 'std'].join(', ')}`,
    from: { path: `^src/${component}/`, pathNot: testFile },
    to: { path: '^src/', pathNot: allowed.map((to) => `^src/${to}(/|\\.ts$)`) },
  }
})

const uiRules = uiLayers.flatMap((directories, layer) => {
  const below = uiLayers.slice(layer + 1).flat()
  return directories.map((directory) => ({
    name: `ui-${directory}-imports`,
    comment: `src/ui/${directory} may import of the page: ${below.join(', ') || 'nothing'}`,
    from: { path: `^src/ui/${directory}/`, pathNot: testFile },
    to: { path: '^src/ui/', pathNot: [directory, ...below].map((to) => `^src/ui/${to}/`) },
  }))
})

const otherRules = [
  {
    name: 'sibling-controllers',
    comment: 'A controller may not import another controller.',
    from: { path: '^src/engine/control-plane/controllers/([^/]+)/', pathNot: testFile },
    to: {
      path: '^src/engine/control-plane/controllers/[^/]+/',
      pathNot: '^src/engine/control-plane/controllers/$1/',
    },
  },
  {
    name: 'node-only-in-server',
    comment: "Only hosts/command, testing and tools may import Node's built-in modules.",
    from: { path: '^src/', pathNot: ['^src/(hosts/command|testing|tools)/', testFile] },
    to: { path: '^node:' },
  },
  {
    name: 'protobuf-outside-the-page',
    comment:
      'Only the HTTP front end and etcdctl, which loads lazily, need the protobuf descriptors.',
    from: {
      path: '^src/',
      pathNot: '^src/(engine/(api/protobuf|terminal-tools/login/etcd)|hosts/command|testing)/',
    },
    to: { path: '^src/engine/api/(protobuf/|data/protobuf)' },
  },
]

/** A rule forbids the imports that match both its sides. */
export const rules = [...componentRules, ...uiRules, ...otherRules]
