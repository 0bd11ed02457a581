// The import table: who may import whom. A folder without a row is an error.
const table = {
  sim: [],
  raft: [],
  files: ['sim'],
  regex: ['files/bytes'],
  dns: ['sim', 'api/machinery/ipv6'],
  shell: ['dns', 'files', 'regex', 'sim', 'api/machinery/(time|ipv6)', 'lab/hops'],
  api: [],
  etcd: ['raft', 'sim'],
  client: ['api', 'sim'],
  kubectl: [
    'api',
    'client',
    'files',
    'regex',
    'shell/(process|streams|network|programs/(files/tar-format|network/raw-http))',
    'sim/(task|time)',
  ],
  lab: ['api', 'sim', 'client/(request|connection)'],
  apiserver: ['api', 'client', 'sim', 'etcd/(client|rpc)'],
  controllers: ['api', 'client', 'sim'],
  scheduler: ['api', 'client', 'sim'],
  cloud: ['api', 'client', 'sim', 'lab/(spec|state)'],
  kubelet: ['api', 'client', 'files', 'sim', 'runtime/cri'],
  images: ['api', 'files', 'regex', 'shell', 'sim'],
  runtime: ['api', 'dns', 'files', 'images', 'regex', 'shell', 'sim', 'lab/dockerfile'],
  coredns: ['api', 'client', 'dns', 'regex', 'sim', 'runtime/pod-program', 'shell/network'],
  login: [
    'api',
    'client',
    'etcd/(client|rpc)',
    'files',
    'network/(endpoints|kernel|proxy-settings|rules|rule-table|virtual-servers)',
    'runtime',
    'shell',
    'sim',
  ],
  workstation: [
    'api',
    'client',
    'lab/commands',
    'files',
    'images',
    'kubectl',
    'login',
    'runtime',
    'shell',
    'sim',
  ],
  network: ['api', 'client', 'dns', 'sim', 'shell/network', 'lab/hops'],
  ingress: ['api', 'client', 'files', 'images', 'regex', 'runtime', 'shell', 'sim', 'lab/hops'],
  cluster: [
    'sim',
    'raft',
    'api',
    'etcd',
    'client',
    'apiserver',
    'controllers',
    'scheduler',
    'files',
    'images',
    'kubelet',
    'runtime',
    'network',
    'lab',
    'shell/network',
    'cloud',
    'coredns',
    'ingress',
    'login',
    'workstation',
    'kubectl/environment',
  ],
  engine: ['cluster', 'lab', 'api', 'sim', 'client'],
  server: ['engine', 'cluster', 'lab', 'api', 'client', 'sim'],
  ui: ['api', 'client', 'lab', 'engine/(client|guest|protocol)'],
  testing: ['.*'],
  tools: [],
}

/**
 * The page's house: a floor knows only the floors below it, and the rooms on one floor do not know
 * each other. The first file of the page, `main.ts`, opens the roof.
 */
const uiFloors = [
  ['base'],
  ['session'],
  ['kinds'],
  ['commands'],
  ['marks'],
  [
    'stage',
    'editor',
    'inspector',
    'tables',
    'timeline',
    'clock',
    'filter',
    'presenter',
    'setup',
    'tour',
    'palette',
    'runs',
    'terminal',
  ],
  ['app'],
]

const ui = uiFloors.flatMap((rooms, floor) =>
  rooms.map((room) => {
    const below = uiFloors.slice(0, floor).flat()
    return {
      name: `ui-${room}-imports`,
      comment: `src/ui/${room} may import of the page: ${below.join(', ') || 'nothing'}`,
      severity: 'error',
      from: { path: `^src/ui/${room}/`, pathNot: '\\.test\\.tsx?$' },
      to: {
        path: '^src/ui/',
        pathNot: [room, ...below].map((to) => `^src/ui/${to}/`),
      },
    }
  }),
)

const groups = {
  hosts: ['engine', 'server'],
  cli: ['kubectl', 'login', 'workstation'],
  'add-ons': ['coredns', 'ingress', 'cloud'],
  node: ['kubelet', 'runtime', 'network'],
  userland: ['shell', 'files', 'dns', 'regex', 'images'],
  'control-plane': ['apiserver', 'etcd', 'raft', 'scheduler', 'controllers'],
}

/** The path below `src` of a component, or of a part of one. */
function pathOf(name) {
  const group = Object.keys(groups).find((one) => groups[one].includes(name.split('/')[0]))
  return group ? `${group}/${name}` : name
}

const folders = Object.keys(table)
const layers = folders
  .filter((folder) => folder !== 'testing')
  .map((folder) => ({
    name: `${folder}-imports`,
    comment: `src/${folder} may import: ${table[folder].join(', ') || 'nothing of ours'}`,
    severity: 'error',
    from: { path: `^src/${pathOf(folder)}/`, pathNot: '\\.test\\.tsx?$' },
    to: {
      path: '^src/',
      pathNot: [folder, ...table[folder]].map((to) => `^src/${pathOf(to)}(/|\\.ts$|$)`),
    },
  }))

module.exports = {
  forbidden: [
    ...layers,
    ...ui,
    {
      name: 'room-without-a-floor',
      comment: 'Every folder of src/ui stands on a floor.',
      severity: 'error',
      from: { path: '^src/ui/[^/]+/', pathNot: `^src/ui/(${uiFloors.flat().join('|')})/` },
      to: {},
    },
    {
      name: 'folder-without-a-row',
      comment: 'Every folder of src has a row in the import table.',
      severity: 'error',
      from: { path: '^src/', pathNot: `^src/(${folders.map(pathOf).join('|')})/` },
      to: {},
    },
    {
      name: 'no-cycles',
      severity: 'error',
      from: { pathNot: '\\.test\\.tsx?$' },
      to: {
        circular: true,
        preCompilationOnly: false,
        viaOnly: { dependencyTypesNot: ['type-only'] },
      },
    },
    {
      name: 'sibling-controllers',
      comment: 'A controller knows no other controller.',
      severity: 'error',
      from: { path: '^src/control-plane/controllers/([^/]+)/', pathNot: '\\.test\\.ts$' },
      to: {
        path: '^src/control-plane/controllers/[^/]+/',
        pathNot: '^src/control-plane/controllers/$1/',
      },
    },
    {
      name: 'node-only-in-server',
      comment: 'Only server, testing and tools may ask Node.',
      severity: 'error',
      from: { path: '^src/', pathNot: ['^src/(hosts/server|testing|tools)/', '\\.test\\.tsx?$'] },
      to: { dependencyTypes: ['core'] },
    },
    {
      name: 'protobuf-outside-the-page',
      comment:
        'The data of every protobuf message is for the HTTP front end: the page never needs it.',
      severity: 'error',
      from: { path: '^src/', pathNot: '^src/(api/protobuf|hosts/server|testing)/' },
      to: { path: '^src/api/(protobuf/|data/protobuf)' },
    },
    {
      name: 'not-resolvable',
      severity: 'error',
      from: {},
      to: { couldNotResolve: true, pathNot: ['^virtual:', '\\?(worker|url|raw)'] },
    },
  ],
  options: {
    doNotFollow: { path: 'node_modules' },
    tsPreCompilationDeps: 'specify',
    enhancedResolveOptions: {
      exportsFields: ['exports'],
      conditionNames: ['import', 'default', 'types'],
      extensions: ['.ts', '.tsx', '.mjs', '.js', '.json'],
    },
  },
}
