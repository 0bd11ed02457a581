import { beforeAll, beforeEach, describe, expect, it } from 'vitest'
import type { Container, PodSpec, Volume } from '#engine/api/generated/core-v1'
import { busybox, Suite } from './suite'

let s: Suite

beforeAll(() => {
  s = new Suite()
})

beforeEach(() => s.beginTest())

const directory = '/etc/v'
const linuxTags = '[LinuxOnly] [NodeConformance] [Conformance]'
const nodeTags = '[NodeConformance] [Conformance]'

type Source = Partial<Volume>

function mountTestContainer(
  args: readonly string[],
  more: Partial<Container> = {},
): Partial<Container> {
  const volumeMounts = [{ name: 'v', mountPath: directory }]
  return { args: ['mounttest', ...args], volumeMounts, ...more }
}

function runMountTest(
  volume: Source,
  args: readonly string[],
  spec: Partial<PodSpec> = {},
  more: Partial<Container> = {},
): string {
  const volumes = [{ name: 'v', ...volume }]
  return s.run('it', { ...spec, volumes, containers: [mountTestContainer(args, more)] })
}

describe('[sig-storage] EmptyDir volumes', () => {
  const media = [
    ['default', {}, /^mount type of "\/etc\/v": \S+$/m],
    ['tmpfs', { medium: 'Memory' }, /^mount type of "\/etc\/v": tmpfs$/m],
  ] as const

  for (const [medium, emptyDir, type] of media) {
    const name = medium === 'default' ? 'default medium' : medium
    it(`volume on ${name} should have the correct mode ${linuxTags}`, () => {
      const output = runMountTest({ emptyDir }, [
        `--fs_type=${directory}`,
        `--file_perm=${directory}`,
      ])
      expect(output).toMatch(type)
      expect(output).toContain(`perms of file "${directory}": -rwxrwxrwx`)
    })
  }

  const modes = [
    ['0644', '-rw-r--r--'],
    ['0666', '-rw-rw-rw-'],
    ['0777', '-rwxrwxrwx'],
  ] as const
  const users = [
    ['root', {}],
    ['non-root', { securityContext: { runAsUser: 1001 } }],
  ] as const
  const cases = users.flatMap(([user, spec]) =>
    modes.flatMap(([mode, permissions]) =>
      media.map(([medium, emptyDir]) => ({
        who: user,
        spec,
        mode,
        shown: permissions,
        medium,
        emptyDir,
      })),
    ),
  )
  for (const { who: user, spec, mode, shown: permissions, medium, emptyDir } of cases) {
    it(`should support (${user},${mode},${medium}) ${linuxTags}`, () => {
      const file = `${directory}/test-file`
      const args = [`--fs_type=${directory}`, `--new_file_${mode}=${file}`, `--file_perm=${file}`]
      const output = runMountTest({ emptyDir }, args, spec)
      expect(output).toContain(`perms of file "${file}": ${permissions}`)
      expect(output).toContain(`content of file "${file}": mount-tester new file`)
    })
  }

  it('pod should support shared volumes between containers [Conformance]', () => {
    const script = (text: string, mountPath: string) => ({
      image: busybox,
      command: ['/bin/sh'],
      args: ['-c', text],
      volumeMounts: [{ name: 'v', mountPath }],
    })
    s.create('it', {
      restartPolicy: 'Never',
      volumes: [{ name: 'v', emptyDir: {} }],
      containers: [
        script('sleep 100000', '/usr/share/volumeshare'),
        script('echo hello > /pod-data/shared.txt', '/pod-data'),
      ],
    })
    s.until('the pod is Running', () => s.has('it') && s.pod('it').status.phase === 'Running')
    expect(s.exec('it', 'cat /usr/share/volumeshare/shared.txt', 'c').stdout).toBe('hello\n')
  })
})

interface SourceOptions {
  readonly items?: readonly {
    readonly key: string
    readonly path: string
    readonly mode?: number
  }[]
  readonly defaultMode?: number
  readonly optional?: boolean
}
type SourceFactory = (name: string, options?: SourceOptions) => Source

/** The four kinds of volume that project the data of a ConfigMap or Secret. */
const sources: readonly (readonly [title: string, kind: string, make: SourceFactory])[] = [
  ['ConfigMap', 'ConfigMap', (name, options) => ({ configMap: { name, ...options } as object })],
  [
    'Secrets',
    'Secret',
    (secretName, options) => ({ secret: { secretName, ...options } as object }),
  ],
  [
    'Projected configMap',
    'ConfigMap',
    (name, { defaultMode, ...options } = {}) => ({
      projected: { defaultMode, sources: [{ configMap: { name, ...options } as object }] },
    }),
  ],
  [
    'Projected secret',
    'Secret',
    (name, { defaultMode, ...options } = {}) => ({
      projected: { defaultMode, sources: [{ secret: { name, ...options } as object }] },
    }),
  ],
]

function put(kind: string, name: string, data: { readonly [key: string]: string }): void {
  s.apply(kind, name, kind === 'Secret' ? { stringData: data } : { data })
}

for (const [title, kind, source] of sources) {
  const isConfigMap = kind === 'ConfigMap'
  const pod = title === 'ConfigMap' || isConfigMap ? 'the same pod' : 'a pod'
  const itemMode = isConfigMap ? 'Item mode' : 'Item Mode'

  describe(`[sig-storage] ${title}`, () => {
    const expectFile = (options: SourceOptions, mode: string, spec: Partial<PodSpec> = {}) => {
      put(kind, 'given', { 'data-1': 'value-1', 'data-2': 'value-2', 'data-3': 'value-3' })
      const file = `${directory}/${options.items?.[0]?.path ?? 'data-1'}`
      const args = [`--file_content=${file}`, `--file_mode=${file}`]
      const output = runMountTest(source('given', options), args, spec)
      expect(output).toContain(`content of file "${file}": value-${options.items ? 2 : 1}\n`)
      expect(output).toContain(`mode of file "${file}": ${mode}\n`)
    }
    const items = [{ key: 'data-2', path: 'path/to/data-2' }]
    const strict = items.map((item) => ({ ...item, mode: 0o400 }))
    const user = { securityContext: { runAsUser: 1000 } }
    const group = { securityContext: { runAsUser: 1000, fsGroup: 1001 } }

    it(`should be consumable from pods in volume ${nodeTags}`, () => expectFile({}, '-rw-r--r--'))
    it(`should be consumable from pods in volume with defaultMode set ${linuxTags}`, () =>
      expectFile({ defaultMode: 0o400 }, '-r--------'))
    it(`should be consumable from pods in volume with mappings ${nodeTags}`, () =>
      expectFile({ items }, '-rw-r--r--'))
    it(`should be consumable from pods in volume with mappings and ${itemMode} set ${linuxTags}`, () =>
      expectFile({ items: strict }, '-r--------'))
    if (isConfigMap) {
      it(`should be consumable from pods in volume as non-root ${nodeTags}`, () =>
        expectFile({}, '-rw-r--r--', user))
      it(`should be consumable from pods in volume with mappings as non-root ${nodeTags}`, () =>
        expectFile({ items }, '-rw-r--r--', user))
    } else {
      it(`should be consumable from pods in volume as non-root with defaultMode and fsGroup set ${linuxTags}`, () =>
        expectFile({ defaultMode: 0o440 }, '-r--r-----', group))
    }

    it(`should be consumable in multiple volumes in ${pod} ${nodeTags}`, () => {
      put(kind, 'given', { 'data-1': 'value-1' })
      const output = s.run('it', {
        volumes: [
          { name: 'v', ...source('given') },
          { name: 'w', ...source('given') },
        ],
        containers: [
          {
            args: ['mounttest', '--file_content=/etc/v/data-1', '--file_mode=/etc/w/data-1'],
            volumeMounts: ['v', 'w'].map((name) => ({ name, mountPath: `/etc/${name}` })),
          },
        ],
      })
      expect(output).toContain('content of file "/etc/v/data-1": value-1')
      expect(output).toContain('mode of file "/etc/w/data-1": -rw-r--r--')
    })

    it(`optional updates should be reflected in volume ${nodeTags}`, () => {
      put(kind, 'deleted', { 'data-1': 'value-1' })
      put(kind, 'updated', { 'data-1': 'value-1' })
      const names = ['deleted', 'updated', 'created']
      const files = ['data-1', 'data-3', 'data-1']
      s.start('it', {
        volumes: names.map((name) => ({ name, ...source(name, { optional: true }) })),
        containers: names.map((name, i) => ({
          name,
          volumeMounts: [{ name, mountPath: `/etc/${name}`, readOnly: true }],
          args: [
            'mounttest',
            '--break_on_expected_content=false',
            '--retry_time=300',
            `--file_content_in_loop=/etc/${name}/${files[i]}`,
          ],
        })),
      })
      const waitForLog = (name: string, text: string) =>
        s.until(`${name}: ${text}`, () => s.log('it', name).includes(text))
      waitForLog('created', 'Error reading file /etc/created/data-1')
      waitForLog('updated', 'Error reading file /etc/updated/data-3')
      waitForLog('deleted', 'value-1')
      s.send({ method: 'DELETE', path: s.path(`${kind.toLowerCase()}s`, 'deleted') })
      put(kind, 'updated', { 'data-3': 'value-3' })
      put(kind, 'created', { 'data-1': 'value-1' })
      waitForLog('created', 'value-1')
      waitForLog('updated', 'value-3')
      waitForLog('deleted', 'Error reading file /etc/deleted/data-1')
    })

    if (!isConfigMap) return

    it(`updates should be reflected in volume ${nodeTags}`, () => {
      put(kind, 'given', { 'data-1': 'value-1' })
      const args = ['--break_on_expected_content=false', '--file_content_in_loop=/etc/v/data-1']
      s.start('it', {
        volumes: [{ name: 'v', ...source('given') }],
        containers: [mountTestContainer(args)],
      })
      s.until('the old value is logged', () => s.log('it').includes('value-1'))
      put(kind, 'given', { 'data-1': 'value-2' })
      s.until('the new value is logged', () => s.log('it').includes('value-2'))
    })
  })
}

describe('[sig-storage]', () => {
  it(`ConfigMap binary data should be reflected in volume ${nodeTags}`, () => {
    s.apply('ConfigMap', 'given', { binaryData: { 'dump.bin': '3sr+utD+/w==' } })
    const dump = { image: busybox, command: ['hexdump', '-C', '/etc/v/dump.bin'], args: [] }
    expect(runMountTest({ configMap: { name: 'given' } }, [], {}, dump)).toContain(
      'de ca fe ba d0 fe ff',
    )
  })

  it(`Secrets should be able to mount in a volume regardless of a different secret existing with same name in different namespace ${nodeTags}`, () => {
    const elsewhere = { namespace: 'default' }
    s.apply('Secret', 'given', { stringData: { 'data-1': 'other' } }, elsewhere)
    put('Secret', 'given', { 'data-1': 'value-1' })
    const output = runMountTest({ secret: { secretName: 'given' } }, [
      '--file_content=/etc/v/data-1',
    ])
    expect(output).toContain('content of file "/etc/v/data-1": value-1')
  })

  it(`Projected combined should project all components that make up the projection API [Projection] ${nodeTags}`, () => {
    put('ConfigMap', 'given', { 'configmap-data': 'configmap-value-1' })
    put('Secret', 'given', { 'secret-data': 'secret-value-1' })
    const podname = { path: 'podname', fieldRef: { fieldPath: 'metadata.name' } }
    const all = [
      { configMap: { name: 'given', items: [{ key: 'configmap-data', path: 'cm' }] } },
      { secret: { name: 'given', items: [{ key: 'secret-data', path: 'secret' }] } },
      { downwardAPI: { items: [podname] } },
    ]
    const command = ['sh', '-c', 'cat /etc/v/podname /etc/v/secret /etc/v/cm']
    const output = runMountTest(
      { projected: { sources: all } },
      [],
      {},
      { image: busybox, command, args: [] },
    )
    expect(output).toBe('itsecret-value-1configmap-value-1')
  })
})

const titles = ['Downward API volume', 'Projected downwardAPI'] as const
for (const title of titles) {
  describe(`[sig-storage] ${title}`, () => {
    const source = (item: object, defaultMode?: number): Source =>
      title === 'Projected downwardAPI'
        ? { projected: { defaultMode, sources: [{ downwardAPI: { items: [item as never] } }] } }
        : { downwardAPI: { defaultMode, items: [item as never] } }
    const name = { path: 'it', fieldRef: { fieldPath: 'metadata.name' } }
    const file = `${directory}/it`

    it(`should provide podname only ${nodeTags}`, () => {
      expect(runMountTest(source(name), [`--file_content=${file}`])).toBe(
        `content of file "${file}": it\n`,
      )
    })

    it(`should set DefaultMode on files ${linuxTags}`, () => {
      const output = runMountTest(source(name, 0o400), [`--file_mode=${file}`])
      expect(output).toBe(`mode of file "${file}": -r--------\n`)
    })

    it(`should set mode on item file ${linuxTags}`, () => {
      const output = runMountTest(source({ ...name, mode: 0o400 }), [`--file_mode=${file}`])
      expect(output).toBe(`mode of file "${file}": -r--------\n`)
    })

    const resources = {
      requests: { cpu: '250m', memory: '32Mi' },
      limits: { cpu: '1250m', memory: '64Mi' },
    }
    const amounts = [
      ["container's cpu limit", 'limits.cpu', { resources }, /: 2\n$/],
      ["container's memory limit", 'limits.memory', { resources }, /: 67108864\n$/],
      ["container's cpu request", 'requests.cpu', { resources }, /: 1\n$/],
      ["container's memory request", 'requests.memory', { resources }, /: 33554432\n$/],
      [
        'node allocatable (cpu) as default cpu limit if the limit is not set',
        'limits.cpu',
        {},
        /: [1-9]/,
      ],
      [
        'node allocatable (memory) as default memory limit if the limit is not set',
        'limits.memory',
        {},
        /: [1-9]/,
      ],
    ] as const
    for (const [what, resource, container, text] of amounts) {
      it(`should provide ${what} ${nodeTags}`, () => {
        const item = { path: 'it', resourceFieldRef: { containerName: 'c', resource } }
        expect(runMountTest(source(item), [`--file_content=${file}`], {}, container)).toMatch(text)
      })
    }

    for (const what of ['labels', 'annotations']) {
      it(`should update ${what} on modification ${nodeTags}`, () => {
        const item = { path: 'it', fieldRef: { fieldPath: `metadata.${what}` } }
        const args = ['--break_on_expected_content=false', `--file_content_in_loop=${file}`]
        const spec = {
          volumes: [{ name: 'v', ...source(item) }],
          containers: [mountTestContainer(args)],
        }
        s.start('it', spec, { [what]: { key1: 'value1', key2: 'value2' } })
        s.until('the old values are logged', () =>
          s.log('it').includes('key1="value1"\nkey2="value2"\n'),
        )
        const contentType = 'application/merge-patch+json'
        const body = { metadata: { [what]: { key3: 'value3' } } }
        s.send({ method: 'PATCH', path: s.path('pods', 'it'), contentType, body })
        s.until('the new value is logged', () => s.log('it').includes('key3="value3"\n'))
      })
    }
  })
}

describe('[sig-storage] Subpath Atomic writer volumes', () => {
  const item = { path: 'downward/podname', fieldRef: { fieldPath: 'metadata.name' } }
  const items = [{ key: 'key', path: 'projected/key' }]
  const projected = { sources: [{ configMap: { name: 'given', items } }] }
  const configMap = { configMap: { name: 'given' } }
  const cases: readonly (readonly [string, Source, string, string, string])[] = [
    ['secret pod', { secret: { secretName: 'given' } }, 'key', 'secret-value', directory],
    ['configmap pod', configMap, 'key', 'map-value', directory],
    [
      'configmap pod with mountPath of existing file',
      configMap,
      'key',
      'map-value',
      '/etc/resolv.conf',
    ],
    ['downward pod', { downwardAPI: { items: [item] } }, 'downward/podname', 'it', directory],
    ['projected pod', { projected }, 'projected/key', 'map-value', directory],
  ]
  for (const [what, source, subPath, content, mountPath] of cases) {
    it(`should support subpaths with ${what} [Conformance]`, () => {
      put('Secret', 'given', { key: 'secret-value' })
      put('ConfigMap', 'given', { key: 'map-value' })
      const args = [`--file_content_in_loop=${mountPath}`, '--retry_time=20']
      const output = runMountTest(
        source,
        args,
        {},
        { volumeMounts: [{ name: 'v', mountPath, subPath }] },
      )
      expect(output).toContain(`content of file "${mountPath}": ${content}\n`)
    })
  }
})
