import { beforeAll, beforeEach, describe, expect, it } from 'vitest'
import type { Container, Pod, PodSpec, ResourceRequirements } from '#engine/api/generated/core-v1'
import { minutes, seconds } from '#engine/sim/time'
import { agnhost, busybox, Suite } from './suite'

let s: Suite

beforeAll(() => {
  s = new Suite()
})

beforeEach(() => s.beginTest())

const linuxTags = '[LinuxOnly] [NodeConformance] [Conformance]'
const nodeTags = '[NodeConformance] [Conformance]'

const script = (text: string, more: Partial<Container> = {}): Partial<Container> => ({
  image: busybox,
  command: ['/bin/sh', '-c', text],
  ...more,
})

const stateOf = (name: string) => s.pod(name).status.containerStatuses?.[0]

const phaseIs = (name: string, phase: string) => () =>
  s.has(name) && s.pod(name).status.phase === phase

function remove(name: string, grace?: number): void {
  const query: { [name: string]: string } =
    grace === undefined ? {} : { gracePeriodSeconds: String(grace) }
  s.send({ method: 'DELETE', path: s.path('pods', name), query })
  s.until(`${name} is deleted`, () => !s.has(name))
}

function update(name: string, body: object): void {
  const contentType = 'application/strategic-merge-patch+json'
  const { status } = s.send({ method: 'PATCH', path: s.path('pods', name), contentType, body })
  expect(status).toBe(200)
}

describe('[sig-node] Containers', () => {
  it.each([
    [`should use the image defaults if command and args are blank ${nodeTags}`, {}, 'Paused'],
    [
      `should be able to override the image's default arguments (container cmd) ${nodeTags}`,
      { args: ['entrypoint-tester', 'override', 'arguments'] },
      '[/agnhost entrypoint-tester override arguments]',
    ],
    [
      `should be able to override the image's default command (container entrypoint) ${nodeTags}`,
      { command: ['/agnhost-2', 'entrypoint-tester'] },
      '[/agnhost-2 entrypoint-tester]',
    ],
    [
      `should be able to override the image's default command and arguments ${nodeTags}`,
      { command: ['/agnhost-2'], args: ['entrypoint-tester', 'override', 'arguments'] },
      '[/agnhost-2 entrypoint-tester override arguments]',
    ],
  ])('%s', (_, container, text) => {
    s.create('it', { restartPolicy: 'Never', containers: [container] })
    s.until('the container logs the expected text', () => s.has('it') && s.log('it').includes(text))
  })
})

describe('[sig-node] Container Runtime blackbox test', () => {
  it(`when starting a container that exits should run with the expected status ${nodeTags}`, () => {
    const text = `
f=/restart-count/restartCount
count=$(echo 'hello' >> $f ; wc -l $f | awk {'print $1'})
if [ $count -eq 1 ]; then
	exit 1
fi
if [ $count -eq 2 ]; then
	exit 0
fi
while true; do sleep 1; done
`
    const cases = [
      ['Always', 'Running', 'running', 2, true],
      ['OnFailure', 'Succeeded', 'terminated', 1, false],
      ['Never', 'Failed', 'terminated', 0, false],
    ] as const
    for (const [restartPolicy, phase, state, count, ready] of cases) {
      const name = restartPolicy.toLowerCase()
      const volumeMounts = [{ name: 'v', mountPath: '/restart-count' }]
      const volumes = [{ name: 'v', emptyDir: { medium: 'Memory' } }]
      s.create(name, { restartPolicy, volumes, containers: [script(text, { volumeMounts })] })
      s.until(`${name} is ${phase}`, () => stateIfExists(name)?.restartCount === count)
      s.until(`${name} is ${phase}`, phaseIs(name, phase))
      expect(stateOf(name)).toMatchObject({ ready, state: { [state]: {} } })
      remove(name)
    }
  })

  const stateIfExists = (name: string) => (s.has(name) ? stateOf(name) : undefined)
  const fallback = { terminationMessagePolicy: 'FallbackToLogsOnError' }
  const messages = [
    [
      'if TerminationMessagePath is set as non-root user and at a non-default path',
      '/bin/echo -n DONE > /dev/termination-custom-log',
      {
        terminationMessagePath: '/dev/termination-custom-log',
        securityContext: { runAsUser: 10_000 },
      },
      'DONE',
    ],
    [
      'from log output if TerminationMessagePolicy FallbackToLogsOnError is set',
      '/bin/echo -n DONE; /bin/false',
      fallback,
      'DONE',
    ],
    [
      'as empty when pod succeeds and TerminationMessagePolicy FallbackToLogsOnError is set',
      '/bin/echo -n DONE; /bin/true',
      fallback,
      undefined,
    ],
    [
      'from file when pod succeeds and TerminationMessagePolicy FallbackToLogsOnError is set',
      '/bin/echo -n OK > /dev/termination-log; /bin/echo DONE; /bin/true',
      fallback,
      'OK',
    ],
  ] as const
  for (const [what, text, more, message] of messages) {
    it(`on terminated container should report termination message ${what} ${nodeTags}`, () => {
      s.create('it', { restartPolicy: 'Never', containers: [script(text, more)] })
      const phase = text.endsWith('false') ? 'Failed' : 'Succeeded'
      s.until(`the pod is ${phase}`, phaseIs('it', phase))
      expect(stateOf('it')?.state?.terminated?.message).toBe(message)
    })
  }
})

describe.each([
  ['ConfigMap', 'ConfigMap', 'data', 'configMapRef', 'names with various prefixes'],
  ['Secrets', 'Secret', 'stringData', 'secretRef', 'names variable names with various prefixes'],
])('[sig-node] %s', (_, kind, field, ref, prefixTitle) => {
  it.each([
    [`via the environment ${nodeTags}`, ['', 'p-']],
    [`as environment variable ${prefixTitle} [Conformance]`, ['1-', '$_-', 'ABC_', '#@!']],
  ])('should be consumable %s', (_title, prefixes) => {
    s.apply(kind, 'values', { [field]: { 'data-1': 'value-1' } })
    const envFrom = prefixes.map((prefix) => ({ prefix, [ref]: { name: 'values' } }))
    const lines = s.run('it', { containers: [script('env', { envFrom })] }).split('\n')
    for (const prefix of prefixes) expect(lines).toContain(`${prefix}data-1=value-1`)
  })
})

describe('[sig-node] Variable Expansion', () => {
  const volumes = [{ name: 'v', emptyDir: {} }]
  const annotation = { fieldRef: { fieldPath: "metadata.annotations['mysubpath']" } }
  const env = [
    { name: 'POD_NAME', value: 'foo' },
    { name: 'ANNOTATION', valueFrom: annotation },
  ]
  const volumeMounts = [
    { name: 'v', mountPath: '/subpath_mount', subPathExpr: '$(ANNOTATION)/$(POD_NAME)' },
    { name: 'v', mountPath: '/volume_mount' },
  ]
  const spec = { volumes, containers: [script('tail -f /dev/null', { env, volumeMounts })] }

  it('should allow substituting values in a volume subpath [Conformance]', () => {
    const mounts = [
      { name: 'v', mountPath: '/logscontainer', subPathExpr: '$(POD_NAME)' },
      { name: 'v', mountPath: '/testcontainer' },
    ]
    const named = [{ name: 'POD_NAME', value: 'it' }]
    const test = script('test -d /testcontainer/it;echo $?', { env: named, volumeMounts: mounts })
    expect(s.run('it', { volumes, containers: [test] })).toBe('0\n')
  })

  it.each([
    ['should fail substituting values in a volume subpath with backticks [Conformance]', '..'],
    [
      'should fail substituting values in a volume subpath with absolute path [Conformance]',
      '/tmp',
    ],
  ])('%s', (_, value) => {
    const mounts = [{ name: 'v', mountPath: '/logscontainer', subPathExpr: '$(POD_NAME)' }]
    const container = { image: busybox, env: [{ name: 'POD_NAME', value }], volumeMounts: mounts }
    s.create('it', { volumes, containers: [container] })
    s.until(
      'the container cannot be created',
      () => s.has('it') && stateOf('it')?.state?.waiting?.reason === 'CreateContainerConfigError',
    )
  })

  it('should verify that a failing subpath expansion can be modified during the lifecycle of a container [Slow] [Conformance]', () => {
    s.create('it', spec, { annotations: { notmysubpath: 'mypath' } })
    s.c.advance(minutes(1))
    expect(s.pod('it').status.phase).toBe('Pending')
    update('it', { metadata: { annotations: { mysubpath: 'mypath' } } })
    s.until('the pod is Running', phaseIs('it', 'Running'))
    remove('it')
  })

  it('should succeed in writing subpaths in container [Conformance]', () => {
    s.start('it', spec, { annotations: { mysubpath: 'mypath' } })
    expect(s.exec('it', 'touch /volume_mount/mypath/foo/test.log').code).toBe(0)
    expect(s.exec('it', 'test -f /subpath_mount/test.log').code).toBe(0)
    update('it', { metadata: { annotations: { mysubpath: 'mynewpath' } } })
    remove('it')
  })
})

describe('[sig-node] Container Lifecycle Hook when create a pod with lifecycle hook', () => {
  for (const when of ['poststart', 'prestop']) {
    const hook = when === 'poststart' ? 'postStart' : 'preStop'
    for (const how of ['exec', 'http']) {
      it(`should execute ${when} ${how} hook properly ${nodeTags}`, () => {
        const crt = [
          '--tls-cert-file',
          '/localhost.crt',
          '--tls-private-key-file',
          '/localhost.key',
        ]
        const tls = ['netexec', '--http-port', '9090', '--udp-port', '9091', ...crt]
        const { status } = s.start('server', { containers: [{ args: ['netexec'] }, { args: tls }] })
        const host = status.podIP
        const path = `/echo?msg=${when}`
        const action =
          how === 'http'
            ? { httpGet: { path, host, port: 8080 } }
            : { exec: { command: ['sh', '-c', `curl http://${host}:8080${path}`] } }
        const image = how === 'http' ? 'registry.k8s.io/pause:3.10.1' : agnhost
        s.start('it', { containers: [{ image, lifecycle: { [hook]: action } }] })
        if (when === 'prestop') remove('it', 15)
        s.until('the server receives the hook request', () =>
          s.log('server', 'c').includes(`GET ${path}`),
        )
      })
    }
  }
})

it('[sig-node] PreStop should call prestop when killing a pod [Conformance]', () => {
  const { status } = s.start('server', {
    containers: [{ args: ['nettest'], ports: [{ containerPort: 8080 }] }],
  })
  const url = `http://${status.podIP}:8080/write`
  const command = ['wget', '-O-', '--post-data={"Source": "prestop"}', url]
  const lifecycle = { preStop: { exec: { command } } }
  s.start('it', { containers: [{ image: busybox, command: ['sleep', '600'], lifecycle }] })
  remove('it')
  const { body } = s.get(s.path('pods', 'server/proxy/read'))
  expect(JSON.parse(String(body))).toMatchObject({ Received: { prestop: 1 } })
})

it(`[sig-node] KubeletManagedEtcHosts should test kubelet managed /etc/hosts file ${nodeTags}`, () => {
  const original = { name: 'v', mountPath: '/etc/hosts-original' }
  const own = { name: 'v', mountPath: '/etc/hosts' }
  const volumes = [{ name: 'v', hostPath: { path: '/etc/hosts', type: 'FileOrCreate' } }]
  const mounted = { volumeMounts: [original] }
  s.start('it', { volumes, containers: [mounted, mounted, { volumeMounts: [original, own] }] })
  s.start('host', { volumes, hostNetwork: true, containers: [mounted, mounted] })
  const isManaged = (pod: string, container: string) => {
    const [hostsFile, originalFile] = ['/etc/hosts', '/etc/hosts-original'].map(
      (file) => s.exec(pod, ['cat', file], container).stdout,
    )
    expect([hostsFile, originalFile]).not.toContain('')
    return hostsFile !== originalFile && hostsFile?.startsWith('# Kubernetes-managed hosts file.')
  }
  expect(['c', 'c1', 'c2'].map((name) => isManaged('it', name))).toEqual([true, true, false])
  expect(['c', 'c1'].map((name) => isManaged('host', name))).toEqual([false, false])
})

describe('[sig-node] Kubelet', () => {
  it(`when scheduling an agnhost Pod with hostAliases should write entries to /etc/hosts ${nodeTags}`, () => {
    const hostAliases = [{ ip: '123.45.67.89', hostnames: ['foo', 'bar'] }]
    const output = s.run('it', { hostAliases, containers: [{ args: ['etc-hosts'] }] })
    expect(output).toContain('123.45.67.89\tfoo\tbar')
  })

  it(`when scheduling a read only busybox container should not write to root filesystem ${linuxTags}`, () => {
    const securityContext = { readOnlyRootFilesystem: true }
    const text = 'echo test > /file; sleep 240'
    s.start('it', { containers: [script(text, { securityContext })] })
    expect(s.log('it')).toBe("/bin/sh: can't create /file: Read-only file system\n")
  })
})

describe('[sig-node] Security Context', () => {
  it(`When creating a container with runAsUser should run the container with uid 65534 ${linuxTags}`, () => {
    const securityContext = { runAsUser: 65_534 }
    s.run('it', { containers: [script('test $(id -u) -eq 65534', { securityContext })] })
  })

  it(`When creating a pod with privileged should run the container as unprivileged when false ${linuxTags}`, () => {
    const securityContext = { privileged: false }
    const text = 'ip link add dummy0 type dummy || true'
    const output = s.run('it', { containers: [script(text, { securityContext })] })
    expect(output).toContain('Operation not permitted')
  })

  it(`when creating containers with AllowPrivilegeEscalation should not allow privilege escalation when false ${linuxTags}`, () => {
    const securityContext = { allowPrivilegeEscalation: false, runAsUser: 1000 }
    const image = 'registry.k8s.io/e2e-test-images/nonewprivs:1.4'
    expect(s.run('it', { containers: [{ image, securityContext }] })).toBe('Effective uid: 1000\n')
  })

  const ids = { runAsUser: 1001, runAsGroup: 2002 }
  it.each<[string, Partial<PodSpec>, Partial<Container>]>([
    [
      'should support pod.Spec.SecurityContext.RunAsUser And pod.Spec.SecurityContext.RunAsGroup [LinuxOnly] [Conformance]',
      { securityContext: ids },
      {},
    ],
    [
      'should support container.SecurityContext.RunAsUser And container.SecurityContext.RunAsGroup [LinuxOnly] [Conformance]',
      { securityContext: { runAsUser: 1002, runAsGroup: 2003 } },
      { securityContext: ids },
    ],
  ])('%s', (_, spec, container) => {
    const output = s.run('it', { ...spec, containers: [script('id', container)] })
    expect(output).toContain('uid=1001 gid=2002')
  })
})

it("gives a user the groups from its image, in addition to the pod's supplemental groups", () => {
  const securityContext = { runAsUser: 1000, supplementalGroups: [60_000] }
  const container = { command: ['bash', '-c', 'id -G; ls -d /uploads'] }
  expect(s.run('it', { securityContext, containers: [container] })).toBe(
    '1000 50000 60000\n/uploads\n',
  )
})

it(`[sig-node] Sysctls ${linuxTags.replace(' [Conformance]', '')} should support sysctls [Environment:NotInUserNS] [Conformance]`, () => {
  const securityContext = { sysctls: [{ name: 'kernel.shm_rmid_forced', value: '1' }] }
  const command = ['/bin/sysctl', 'kernel.shm_rmid_forced']
  const output = s.run('it', { securityContext, containers: [{ image: busybox, command }] })
  expect(output).toBe('kernel.shm_rmid_forced = 1\n')
})

describe('[sig-node] Ephemeral Containers [NodeConformance]', () => {
  const add = (name: string, method: 'PATCH' | 'PUT') => {
    const path = s.path('pods', 'it/ephemeralcontainers')
    const command = ['/bin/sh', '-c', 'while true; do echo polo; sleep 2; done']
    const container = { name, image: busybox, command, stdin: true, tty: true }
    if (method === 'PATCH') {
      const contentType = 'application/strategic-merge-patch+json'
      const body = { spec: { ephemeralContainers: [container] } }
      return s.send({ method, path, contentType, body })
    }
    const pod = s.pod('it')
    const ephemeralContainers = [...(pod.spec.ephemeralContainers ?? []), container]
    return s.send({ method, path, body: { ...pod, spec: { ...pod.spec, ephemeralContainers } } })
  }
  const logsPolo = (name: string) => () => s.log('it', name).includes('polo')

  it('will start an ephemeral container in an existing pod [Conformance]', () => {
    s.start('it', { containers: [script('sleep 10000')] })
    expect(add('debugger', 'PATCH').status).toBe(200)
    s.until('the container logs the expected text', logsPolo('debugger'))
  })

  it('should update the ephemeral containers in an existing pod [Conformance]', () => {
    s.start('it', { containers: [script('sleep 10000')] })
    expect(add('debugger', 'PATCH').status).toBe(200)
    s.until('the container logs the expected text', logsPolo('debugger'))
    expect(add('debugger2', 'PUT').status).toBe(200)
    s.until('the second container logs the expected text', logsPolo('debugger2'))
  })
})

describe('[sig-node] Probing container', () => {
  it(`should *not* be restarted with a GRPC liveness probe ${nodeTags}`, () => {
    const probe = { grpc: { port: 5000 }, initialDelaySeconds: 10, failureThreshold: 1 }
    const container = {
      args: ['grpc-health-checking'],
      livenessProbe: probe,
      readinessProbe: probe,
    }
    s.start('it', { containers: [container] })
    s.c.advance(minutes(4))
    expect(stateOf('it')?.restartCount).toBe(0)
  })

  it(`should be restarted with a GRPC liveness probe ${nodeTags}`, () => {
    const probe = { grpc: { port: 2333 }, initialDelaySeconds: 10, failureThreshold: 1 }
    s.start('it', { containers: [{ args: ['grpc-health-checking'], livenessProbe: probe }] })
    s.until('the container restarts', () => (stateOf('it')?.restartCount ?? 0) > 0)
  })
})

it('restarts a container whose gRPC health service reports NOT_SERVING', () => {
  const livenessProbe = { grpc: { port: 5000 }, periodSeconds: 1, failureThreshold: 1 }
  const args = ['grpc-health-checking', '--delay-unhealthy-sec=20']
  s.start('it', { containers: [{ args, livenessProbe }] })
  s.c.advance(seconds(10))
  expect(stateOf('it')?.restartCount).toBe(0)
  s.until('the container restarts', () => (stateOf('it')?.restartCount ?? 0) > 0)
})

describe('[sig-node] Pods', () => {
  it(`should contain environment variables for services ${nodeTags}`, () => {
    s.start(
      'server',
      { containers: [{ args: ['serve-hostname'] }] },
      { labels: { name: 'server' } },
    )
    const ports = [{ port: 8765, targetPort: 8080 }]
    s.apply('Service', 'fooservice', { spec: { ports, selector: { name: 'server' } } })
    s.c.advance(seconds(1))
    const output = s.run('it', { containers: [script('env')] })
    const names = ['SERVICE_HOST', 'SERVICE_PORT', 'PORT', 'PORT_8765_TCP_PORT']
    for (const name of [...names, 'PORT_8765_TCP_PROTO', 'PORT_8765_TCP', 'PORT_8765_TCP_ADDR'])
      expect(output).toContain(`FOOSERVICE_${name}=`)
  })
})

it(`[sig-node] Downward API should provide default limits.cpu/memory from node allocatable ${nodeTags}`, () => {
  const env = ['CPU_LIMIT', 'MEMORY_LIMIT'].map((name) => ({
    name,
    valueFrom: { resourceFieldRef: { resource: `limits.${name.split('_')[0]?.toLowerCase()}` } },
  }))
  const output = s.run('it', { containers: [script('env', { env })] })
  expect(output).toMatch(/CPU_LIMIT=[1-9]/)
  expect(output).toMatch(/MEMORY_LIMIT=[1-9]/)
})

it('[sig-node] ImageVolume should succeed with pod and pull policy of Always [LinuxOnly] [MinimumKubeletVersion:1.35] [Conformance]', () => {
  const image = { reference: 'registry.k8s.io/e2e-test-images/kitten:1.8', pullPolicy: 'Always' }
  s.start('it', {
    volumes: [{ name: 'v', image }],
    containers: [script('sleep 600', { volumeMounts: [{ name: 'v', mountPath: '/mnt' }] })],
  })
  expect(s.exec('it', ['cat', '/mnt/data.json']).stdout).toContain('kitten.jpg')
  expect(s.exec('it', ['cat', '/mnt/etc/os-release']).stdout).toContain('Alpine Linux')
})

describe('[sig-node] Pod InPlace Resize Container', () => {
  type Amounts = readonly [
    cpuRequest: number,
    cpuLimit: number,
    memory: number,
    memoryLimit: number,
  ]
  const resourcesOf = ([cpu, cpuLimit, memory, memoryLimit]: Amounts) => ({
    requests: { cpu: `${cpu}m`, memory: `${memory}Mi` },
    limits: { cpu: `${cpuLimit}m`, memory: `${memoryLimit}Mi` },
  })
  const guaranteed = (cpu: number, memory: number): Amounts => [cpu, cpu, memory, memory]

  const create = (all: readonly Amounts[]) => {
    const text = 'grep Cpus_allowed_list /proc/self/status | cut -f2 && sleep 1d'
    const containers = all.map((amounts) => script(text, { resources: resourcesOf(amounts) }))
    s.start('it', { restartPolicy: 'OnFailure', terminationGracePeriodSeconds: 0, containers })
  }
  const names = (all: readonly unknown[]) => all.map((_, i) => (i === 0 ? 'c' : `c${i}`))

  const verify = (all: readonly Amounts[]) => {
    const statuses = () => s.pod('it').status.containerStatuses ?? []
    s.until('the containers are resized', () =>
      all.every((amounts, i) => {
        const { limits, requests } = statuses()[i]?.resources ?? {}
        const desired = resourcesOf(amounts)
        return limits?.cpu === desired.limits.cpu && requests?.memory === desired.requests.memory
      }),
    )
    s.until('no resize is pending', () =>
      (s.pod('it').status.conditions ?? []).every(({ type }) => !type.startsWith('PodResize')),
    )
    for (const [i, name] of names(all).entries()) {
      const amounts = all[i] as Amounts
      expect(statuses()[i]).toMatchObject({ restartCount: 0, resources: resourcesOf(amounts) })
      const read = (file: string) => s.exec('it', `head -n 1 /sys/fs/cgroup/${file}`, name).stdout
      const quotas = [amounts[1], Math.ceil(amounts[1] / 10) * 10].map((m) => `${m * 100} 100000\n`)
      expect(quotas).toContain(read('cpu.max'))
      expect(read('memory.max')).toBe(`${amounts[3] * 2 ** 20}\n`)
      expect(Number(read('cpu.weight'))).toBeGreaterThan(0)
    }
  }
  const resize = (all: readonly Amounts[]) => {
    const containers = names(all).map((name, i) => ({
      name,
      resources: resourcesOf(all[i] as Amounts),
    }))
    const contentType = 'application/strategic-merge-patch+json'
    const path = s.path('pods', 'it/resize')
    const body = { spec: { containers } }
    expect(s.send({ method: 'PATCH', path, contentType, body }).status).toBe(200)
    verify(all)
  }

  const first = [guaranteed(20, 20), guaranteed(22, 22), guaranteed(24, 24)]
  it.each([
    [
      'guaranteed pods with multiple containers 3 containers - increase cpu & mem on c1, c2, decrease cpu & mem on c3 - net increase [MinimumKubeletVersion:1.34] [Conformance]',
      [guaranteed(25, 25), guaranteed(27, 27), guaranteed(19, 19)],
    ],
    [
      'guaranteed pods with multiple containers 3 containers - increase cpu & mem on c1, decrease cpu & mem on c2, c3 - net decrease [MinimumKubeletVersion:1.34] [Conformance]',
      [guaranteed(25, 25), guaranteed(17, 17), guaranteed(19, 19)],
    ],
    [
      'guaranteed pods with multiple containers 3 containers - increase: CPU (c1,c3), memory (c2, c3) ; decrease: CPU (c2) [MinimumKubeletVersion:1.34] [Conformance]',
      [guaranteed(25, 20), guaranteed(17, 27), guaranteed(29, 29)],
    ],
  ])('%s', (_, changed) => {
    create(first)
    verify(first)
    resize(changed)
    resize(first)
  })

  it('resize pod via the replace endpoint [MinimumKubeletVersion:1.34] [Conformance]', () => {
    const changed: Amounts = [25, 35, 25, 35]
    create([[20, 30, 20, 30]])
    const path = s.path('pods', 'it/resize')
    const { spec } = s.get(path).body as Pod
    const containers = spec.containers.map((c) => ({ ...c, resources: resourcesOf(changed) }))
    const body = { ...s.pod('it'), spec: { ...spec, containers } }
    expect(s.send({ method: 'PUT', path, body }).status).toBe(200)
    verify([changed])
    expect(s.get(path).body).toEqual(s.get(s.path('pods', 'it')).body)
  })

  it('burstable pods - extended resize with equivalents [MinimumKubeletVersion:1.34] [Conformance]', () => {
    const small: Amounts = [2, 10, 20, 30]
    create([small])
    resize([[1, 5, 20, 30]])
    resize([small])
  })

  it('burstable pods - extended 6 containers - various operations performed (including adding limits and requests) [MinimumKubeletVersion:1.34] [Conformance]', () => {
    const text = 'sleep 1d'
    const all: readonly ResourceRequirements[] = [
      resourcesOf([20, 30, 20, 30]),
      { requests: { cpu: '20m' } },
      { requests: { memory: '20Mi' } },
      { limits: { cpu: '30m' } },
      {},
      resourcesOf([20, 30, 20, 30]),
    ]
    s.start('it', { containers: all.map((resources) => script(text, { resources })) })
    const desired: readonly ResourceRequirements[] = [
      resourcesOf([25, 35, 25, 35]),
      { requests: { cpu: '25m', memory: '20Mi' } },
      { requests: { memory: '25Mi' }, limits: { memory: '35Mi' } },
      { limits: { cpu: '35m', memory: '30Mi' }, requests: { cpu: '30m', memory: '30Mi' } },
      { requests: { cpu: '20m' }, limits: { cpu: '30m' } },
      resourcesOf([15, 25, 15, 30]),
    ]
    const containers = names(all).map((name, i) => ({ name, resources: desired[i] }))
    const contentType = 'application/strategic-merge-patch+json'
    const path = s.path('pods', 'it/resize')
    const { status, body } = s.send({
      method: 'PATCH',
      path,
      contentType,
      body: { spec: { containers } },
    })
    expect([status, body]).toEqual([200, expect.anything()])
    s.until('all containers are resized', () =>
      desired.every((resources, i) => {
        const own = s.pod('it').status.containerStatuses?.[i]?.resources
        return own?.limits?.cpu === resources.limits?.cpu
      }),
    )
    for (const [i, resources] of desired.entries())
      expect(s.pod('it').status.containerStatuses?.[i]).toMatchObject({
        restartCount: 0,
        resources,
      })
  })
})
