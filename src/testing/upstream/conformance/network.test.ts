import { beforeAll, beforeEach, describe, expect, it } from 'vitest'
import type { Service } from '#engine/api/generated/core-v1'
import { ENDPOINTSLICES, NODES, SERVICES } from '#engine/api/resources'
import { minutes, seconds } from '#engine/sim/time'
import { agnhost, Suite } from './suite'

let s: Suite

beforeAll(() => {
  s = new Suite()
})

beforeEach(() => s.beginTest())

const workers = ['worker-1', 'worker-2']
const labels = { app: 'server' }
const clientPodSpec = { containers: [{}] }

const addressOf = (name: string) => s.pod(name).status.podIP ?? ''
const nodeIp = (name: string) => s.c.view(NODES).get(name)?.status.addresses?.[0]?.address ?? ''

function serve(name: string, args: readonly string[], port = 80, more: object = {}): void {
  s.start(name, { containers: [{ args, ports: [{ containerPort: port }] }], ...more }, { labels })
}

function service(name: string, spec: object): Service {
  s.apply('Service', name, { spec })
  const found = s.c.get(SERVICES, `${s.namespace}/${name}`)
  return found ?? s.c.fail(`no Service ${name}`)
}

/** Retries a command in the client pod until its output is accepted, as the upstream tests do. */
function execUntil(
  command: string,
  accepts: (text: string) => boolean = (text) => text !== '',
): void {
  s.until(command, () => accepts(s.exec('outside', command).stdout.trim()), minutes(2))
}

describe('[sig-network] Networking Granular Checks: Pods', () => {
  const startNetservers = () => {
    workers.forEach((nodeName, i) => {
      const args = ['netexec', '--http-port=8083', '--udp-port=8081']
      const httpGet = { path: '/healthz', port: 8083 }
      const probes = { livenessProbe: { httpGet }, readinessProbe: { httpGet } }
      s.start(`netserver-${i}`, { nodeName, containers: [{ args, ...probes }] })
    })
  }
  for (const protocol of ['http', 'udp']) {
    const port = protocol === 'http' ? 8083 : 8081

    it(`should function for intra-pod communication: ${protocol} [NodeConformance] [Conformance]`, () => {
      startNetservers()
      const args = ['netexec', '--http-port=9080', '--udp-port=8081']
      s.start('outside', { containers: [{ args }] })
      for (const name of ['netserver-0', 'netserver-1']) {
        const query = `request=hostname&protocol=${protocol}&host=${addressOf(name)}&port=${port}&tries=1`
        const command = `curl -g -q -s 'http://${addressOf('outside')}:9080/dial?${query}'`
        execUntil(command, (text) => text === `{"responses":["${name}"]}`)
      }
    })

    it(`should function for node-pod communication: ${protocol} [LinuxOnly] [NodeConformance] [Conformance]`, () => {
      startNetservers()
      s.start('outside', { ...clientPodSpec, hostNetwork: true })
      for (const name of ['netserver-0', 'netserver-1']) {
        const probeCommand =
          protocol === 'udp'
            ? `echo hostName | nc -w 1 -u ${addressOf(name)} ${port}`
            : `curl -g -q -s --max-time 15 --connect-timeout 1 http://${addressOf(name)}:${port}/hostName`
        const { stdout, stderr } = s.exec('outside', [
          '/bin/sh',
          '-c',
          `${probeCommand} | grep -v '^\\s*$'`,
        ])
        expect([stdout.trim(), stderr]).toEqual([name, ''])
      }
    })
  }
})

describe('[sig-network] Services', () => {
  const expectReachable = (host: string, port: number, kind = '-t') =>
    execUntil(`echo hostName | nc -v ${kind} -w 2 ${host} ${port}`)

  it('should serve a basic endpoint from pods [Conformance]', () => {
    service('it', { selector: labels, ports: [{ port: 80 }] })
    serve('pod1', ['netexec', '--http-port', '80'])
    s.start('outside', clientPodSpec)
    expectReachable('it', 80)
    expectReachable(
      service('it', { selector: labels, ports: [{ port: 80 }] }).spec.clusterIP ?? '',
      80,
    )
  })

  it('should serve multiport endpoints from pods [Conformance]', () => {
    const ports = [
      { name: 'portname1', port: 80, targetPort: 'portname1' },
      { name: 'portname2', port: 81, targetPort: 'portname2' },
    ]
    const { clusterIP = '' } = service('it', { selector: labels, ports }).spec
    for (const [i, port] of [100, 101].entries()) {
      const args = ['netexec', '--http-port', String(port)]
      const own = [{ name: `portname${i + 1}`, containerPort: port }]
      s.start(`pod${i + 1}`, { containers: [{ args, ports: own }] }, { labels })
    }
    s.start('outside', clientPodSpec)
    for (const port of [80, 81]) {
      expectReachable('it', port)
      expectReachable(clusterIP, port)
    }
  })

  it('should serve endpoints on same port and different protocols [Conformance]', () => {
    const ports = ['TCP', 'UDP'].map((protocol) => ({
      name: protocol.toLowerCase(),
      port: 80,
      targetPort: 80,
      protocol,
    }))
    service('it', { selector: labels, ports })
    const args = ['netexec', '--http-port=80', '--udp-port=80']
    const own = ports.map(({ protocol }) => ({ containerPort: 80, protocol }))
    s.start('pod1', { containers: [{ args, ports: own }] }, { labels })
    s.start('outside', clientPodSpec)
    expectReachable('it', 80)
    expectReachable('it', 80, '-u')
    s.patch('services', 'it', { spec: { ports: [ports[1]] } })
    s.c.advance(seconds(2))
    expectReachable('it', 80, '-u')
    expect(s.exec('outside', 'echo hostName | nc -v -t -w 2 it 80').stdout).toBe('')
  })

  const nodePort = { type: 'NodePort', selector: labels }

  it('should be able to create a functioning NodePort service [Conformance]', () => {
    const ports = [{ port: 80, targetPort: 9376 }]
    const port = service('it', { ...nodePort, ports }).spec.ports?.[0]?.nodePort ?? 0
    serve('pod1', ['serve-hostname'], 9376)
    serve('pod2', ['serve-hostname'], 9376)
    s.start('outside', clientPodSpec)
    expectReachable('it', 80)
    for (const node of workers) expectReachable(nodeIp(node), port)
  })

  it.each([
    ['ExternalName', 'ClusterIP'],
    ['ExternalName', 'NodePort'],
    ['ClusterIP', 'ExternalName'],
    ['NodePort', 'ExternalName'],
  ])('should be able to change the type from %s to %s [Conformance]', (from, to) => {
    const ports = [{ port: 80, protocol: 'TCP', targetPort: 9376 }]
    serve('pod1', ['serve-hostname'], 9376)
    service('externalsvc', { selector: labels, ports: [{ port: 80, targetPort: 9376 }] })
    const externalName = `externalsvc.${s.namespace}.svc.cluster.local`
    service(
      'it',
      from === 'ExternalName'
        ? { type: from, externalName }
        : { type: from, selector: labels, ports },
    )
    const isExternalName = to === 'ExternalName'
    const change = isExternalName ? { externalName } : { externalName: '', selector: labels, ports }
    s.patch('services', 'it', { spec: { type: to, ...change } })
    s.start('outside', clientPodSpec)
    if (to === 'ExternalName') {
      const name = `it.${s.namespace}.svc.cluster.local`
      execUntil(`nslookup ${name}`, (text) => text.includes('Address: 10.96.'))
    } else expectReachable('it', 80)
  })

  const respondingPods = (address: string) => {
    const probeCommand = `curl -q -s --connect-timeout 2 http://${address}/`
    const { stdout } = s.exec('outside', `for i in $(seq 0 15); do echo; ${probeCommand} ; done`)
    return new Set(stdout.split('\n').filter((line) => line !== ''))
  }
  const affinities = [
    ['have session affinity work for', false],
    ['be able to switch session affinity for', true],
  ] as const
  for (const [what, isSwitched] of affinities) {
    for (const type of ['NodePort', 'ClusterIP']) {
      const title = type === 'NodePort' ? 'NodePort service' : 'service with type clusterIP'
      it(`should ${what} ${title} [LinuxOnly] [Conformance]`, () => {
        const ports = [{ port: 80, targetPort: 9376 }]
        const affinity = { sessionAffinity: 'ClientIP' }
        const spec = { type, selector: labels, ports, ...(isSwitched ? {} : affinity) }
        const { clusterIP, ports: own } = service('it', spec).spec
        for (const name of ['pod1', 'pod2', 'pod3']) serve(name, ['serve-hostname'], 9376)
        s.start('outside', clientPodSpec)
        const address =
          type === 'NodePort' ? `${nodeIp('worker-1')}:${own?.[0]?.nodePort}` : `${clusterIP}:80`
        if (isSwitched) {
          s.until('several pods respond', () => respondingPods(address).size > 1)
          s.patch('services', 'it', { spec: affinity })
        }
        s.until('only one pod responds', () => respondingPods(address).size === 1)
        if (!isSwitched) return
        s.patch('services', 'it', { spec: { sessionAffinity: 'None' } })
        s.until('several pods respond', () => respondingPods(address).size > 1)
      })
    }
  }
})

describe('[sig-network] EndpointSlice', () => {
  const slice = (name: string, fields: object) => {
    const metadata = {
      name,
      namespace: s.namespace,
      labels: { 'kubernetes.io/service-name': 'it' },
    }
    const head = { apiVersion: 'discovery.k8s.io/v1', kind: 'EndpointSlice', metadata }
    s.c.apply({ ...head, addressType: 'IPv4', ...fields } as never)
  }

  it('should support a Service with multiple ports specified in multiple EndpointSlices [Conformance]', () => {
    const ports = [80, 81].map((port) => ({ name: `p${port}`, port, protocol: 'TCP' }))
    service('it', { ports })
    const args = (port: number) => ['netexec', '--http-port', String(port), '--udp-port', '-1']
    s.start('pod1', { containers: [{ args: args(3000) }, { args: args(3001) }] })
    s.start('outside', clientPodSpec)
    for (const [i, port] of [3000, 3001].entries()) {
      const endpoints = [{ addresses: [addressOf('pod1')] }]
      slice(`s${i}`, { endpoints, ports: [{ name: `p${80 + i}`, port, protocol: 'TCP' }] })
    }
    for (const port of [80, 81]) execUntil(`curl -s it:${port}/hostname`, (text) => text === 'pod1')
  })

  it('should support a Service with multiple endpoint IPs specified in multiple EndpointSlices [Conformance]', () => {
    service('it', { ports: [{ name: 'http', port: 80, protocol: 'TCP' }] })
    for (const name of ['pod1', 'pod2']) s.start(name, { containers: [{ args: ['netexec'] }] })
    s.start('outside', clientPodSpec)
    for (const name of ['pod1', 'pod2']) {
      const ports = [{ name: 'http', port: 8080, protocol: 'TCP' }]
      slice(name, { endpoints: [{ addresses: [addressOf(name)] }], ports })
    }
    for (const name of ['pod1', 'pod2']) execUntil('curl -s it/hostname', (text) => text === name)
  })
})

it('[sig-network] EndpointSliceMirroring should mirror a custom Endpoints resource through create update and delete [Conformance]', () => {
  service('it', { ports: [{ name: 'example', port: 80, protocol: 'TCP' }] })
  const mirrored = () =>
    s.c
      .view(ENDPOINTSLICES)
      .all.filter(({ metadata }) => metadata.namespace === s.namespace)
      .flatMap(({ endpoints }) => endpoints?.flatMap(({ addresses }) => addresses) ?? [])
  const ports = [{ name: 'example', port: 80, protocol: 'TCP' }]
  const put = (ip: string) =>
    s.apply('Endpoints', 'it', { subsets: [{ addresses: [{ ip }], ports }] })
  put('10.1.2.3')
  s.until('the address is mirrored', () => mirrored().join() === '10.1.2.3')
  put('10.2.3.4')
  s.until('the address is mirrored', () => mirrored().join() === '10.2.3.4')
  s.send({ method: 'DELETE', path: s.path('endpoints', 'it') })
  s.until('the mirrored slice is deleted', () => mirrored().length === 0)
})

it('[sig-network] HostPort validates that there is no conflict between pods with same hostPort but different hostIP and protocol [LinuxOnly] [Conformance]', () => {
  const hostPort = 54_323
  const pods = [
    ['pod1', '127.0.0.1', 'TCP'],
    ['pod2', nodeIp('worker-1'), 'TCP'],
    ['pod3', nodeIp('worker-1'), 'UDP'],
  ] as const
  for (const [name, hostIP, protocol] of pods) {
    const ports = [{ hostPort, containerPort: 8080, protocol, hostIP }]
    const args = ['netexec', '--http-port=8080', '--udp-port=8080']
    const readinessProbe = { httpGet: { path: '/hostname', port: 8080 } }
    s.start(name, { nodeName: 'worker-1', containers: [{ args, ports, readinessProbe }] })
  }
  s.start('outside', { ...clientPodSpec, nodeName: 'worker-1', hostNetwork: true })
  const ip = nodeIp('worker-1')
  const probeCommand = (command: string) => s.exec('outside', ['/bin/sh', '-c', command])
  const curl = 'curl -g --connect-timeout 5'
  expect(
    probeCommand(`${curl} --interface ${ip} http://127.0.0.1:${hostPort}/hostname`).stdout,
  ).toBe('pod1')
  expect(probeCommand(`${curl} http://${ip}:${hostPort}/hostname`).stdout).toBe('pod2')
  expect(probeCommand(`nc -vuz -w 5 ${ip} ${hostPort}`).code).toBe(0)
})

describe('[sig-network] Proxy version v1', () => {
  const verbs = ['DELETE', 'OPTIONS', 'PATCH', 'POST', 'PUT'] as const

  it('should proxy through a service and a pod [Conformance]', () => {
    const ports = [
      { name: 'portname1', port: 80, targetPort: 'dest1' },
      { name: 'portname2', port: 81, targetPort: 162 },
      { name: 'tlsportname1', port: 443, targetPort: 'tlsdest1' },
      { name: 'tlsportname2', port: 444, targetPort: 462 },
    ]
    service('it', { selector: labels, ports })
    const responseByPort = {
      SERVE_PORT_80: '<a href="/rewriteme">test</a>',
      SERVE_PORT_1080: '<a href="/rewriteme">test</a>',
      SERVE_PORT_160: 'foo',
      SERVE_PORT_162: 'bar',
      SERVE_TLS_PORT_443: '<a href="/tlsrewriteme">test</a>',
      SERVE_TLS_PORT_460: 'tls baz',
      SERVE_TLS_PORT_462: 'tls qux',
    }
    const env = Object.entries(responseByPort).map(([name, value]) => ({ name, value }))
    const own = [{ containerPort: 80 }, { name: 'dest1', containerPort: 160 }]
    own.push({ name: 'tlsdest1', containerPort: 460 })
    const readinessProbe = { httpGet: { port: 80 } }
    const command = ['/agnhost', 'porter']
    s.start('pod1', { containers: [{ command, env, ports: own, readinessProbe }] }, { labels })
    s.c.advance(seconds(2))
    const link = (path: string, to: string) => `<a href="${path}/${to}">test</a>`
    const cases: readonly (readonly [string, string, string])[] = [
      ['services', 'it:portname1', 'foo'],
      ['services', 'http:it:portname1', 'foo'],
      ['services', 'it:portname2', 'bar'],
      ['services', 'https:it:tlsportname1', 'tls baz'],
      ['services', 'https:it:tlsportname2', 'tls qux'],
      ['pods', 'pod1', 'rewriteme'],
      ['pods', 'pod1:1080', 'rewriteme'],
      ['pods', 'http:pod1:1080', 'rewriteme'],
      ['pods', 'pod1:160', 'foo'],
      ['pods', 'https:pod1:443', 'tlsrewriteme'],
      ['pods', 'https:pod1:460', 'tls baz'],
    ]
    for (const [kind, name, text] of cases) {
      const path = s.path(kind, `${name}/proxy`)
      const { status, body } = s.get(`${path}/`)
      expect([name, status, body]).toEqual([
        name,
        200,
        text.endsWith('me') ? link(path, text) : text,
      ])
    }
  })

  for (const title of ['Proxy', 'ProxyWithPath']) {
    it(`A set of valid responses are returned for both pod and service ${title} [Conformance]`, () => {
      service('it', { selector: labels, ports: [{ port: 80, targetPort: 80 }] })
      const env = [{ name: 'SERVE_PORT_80', value: 'foo' }]
      const command = ['/agnhost', 'porter', '--json-response']
      s.start('pod1', { containers: [{ image: agnhost, command, env }] }, { labels })
      s.c.advance(seconds(2))
      for (const where of [s.path('pods', 'pod1/proxy'), s.path('services', 'it/proxy')]) {
        for (const method of verbs) {
          const path = title === 'Proxy' ? where : `${where}/some/path/with/${method}`
          const { status, body } = s.send({ method: method as 'POST', path })
          const text = `{"Method":"${method}","Body":"foo"}`
          expect([method, status, body]).toEqual([method, 200, text])
        }
        const path = title === 'Proxy' ? where : `${where}/some/path`
        for (const method of ['GET', 'HEAD'])
          expect(s.send({ method: method as 'GET', path }).status).toBe(
            title === 'Proxy' ? 301 : 200,
          )
      }
    })
  }
})

describe('[sig-network] DNS', () => {
  const mounts = { volumeMounts: [{ name: 'results', mountPath: '/results' }] }

  /**
   * Runs a script that writes a file for each name that it resolves, and waits for all the files.
   */
  const probe = (script: string, files: readonly string[], more: object = {}, content?: string) => {
    const image = 'registry.k8s.io/e2e-test-images/glibc-dns-testing:2.0.0'
    const args = [`for i in \`seq 1 600\`; do ${script} sleep 1; done`]
    s.start(
      'it',
      {
        hostname: 'dns-querier-1',
        subdomain: 'dns-test-service',
        ...more,
        volumes: [{ name: 'results', emptyDir: {} }],
        containers: [
          { args: ['test-webserver'], ports: [{ containerPort: 80 }], ...mounts },
          { command: ['sh', '-c'], args, ...mounts },
          {
            image,
            command: [
              'sh',
              '-c',
              ...args.map((text) => text.replaceAll('/results/', '/results/j')),
            ],
            ...mounts,
          },
        ],
      },
      { labels },
    )
    for (const file of files.flatMap((name) => [name, `j${name}`])) {
      const path = s.path('pods', `it/proxy/results/${file}`)
      s.until(
        `${file} is written`,
        () => {
          const { status, body } = s.get(path)
          return status === 200 && (content === undefined || String(body).trim() === content)
        },
        minutes(1),
      )
    }
  }
  const expectResolves = (names: readonly string[], more: object = {}) => {
    const files: string[] = []
    let script = ''
    for (const name of names) {
      const type = name.startsWith('_') ? 'SRV' : /arpa/.test(name) ? 'PTR' : 'A'
      for (const transportFlag of ['+notcp', '+tcp']) {
        const file = `${transportFlag.slice(1)}@${name}`
        files.push(file)
        script += `check="$$(dig ${transportFlag} +noall +answer +search ${name} ${type})" && test -n "$$check" && echo OK > /results/${file};`
      }
    }
    probe(script, files, more)
  }
  const createHeadlessService = (name: string) =>
    service(name, { clusterIP: 'None', selector: labels, ports: [{ name: 'http', port: 80 }] })
  const domain = () => `${s.namespace}.svc.cluster.local`

  it('should provide DNS for the cluster [Conformance]', () =>
    expectResolves(['kubernetes.default.svc.cluster.local']))

  it('should provide /etc/hosts entries for the cluster [Conformance]', () => {
    const names = [`dns-querier-1.dns-test-service.${domain()}`, 'dns-querier-1']
    const script = names.map((n) => `test -n "$$(getent hosts ${n})" && echo OK > /results/${n};`)
    probe(script.join(''), names)
  })

  it('should provide DNS for pods for Hostname [Conformance]', () => {
    createHeadlessService('dns-test-service-2')
    const names = [`dns-querier-2.dns-test-service-2.${domain()}`, 'dns-querier-2']
    const script = names.map((n) => `test -n "$$(getent hosts ${n})" && echo OK > /results/${n};`)
    const more = { hostname: 'dns-querier-2', subdomain: 'dns-test-service-2' }
    probe(script.join(''), names, more)
  })

  it('should provide DNS for pods for Subdomain [Conformance]', () => {
    createHeadlessService('dns-test-service-2')
    const service = `dns-test-service-2.${domain()}`
    const more = { hostname: 'dns-querier-2', subdomain: 'dns-test-service-2' }
    expectResolves([`dns-querier-2.${service}`, service], more)
  })

  const expectServiceRecords = (suffix: () => string, first: readonly string[]) => {
    createHeadlessService('dns-test-service')
    const { clusterIP = '' } = service('test-service-2', {
      selector: labels,
      ports: [{ name: 'http', port: 80 }],
    }).spec
    const reverse = `${clusterIP.split('.').reverse().join('.')}.in-addr.arpa.`
    const own = ['dns-test-service', 'test-service-2'].map(
      (name) => `_http._tcp.${name}.${suffix()}`,
    )
    expectResolves([...first, ...own, reverse])
  }

  it('should provide DNS for services [Conformance]', () =>
    expectServiceRecords(domain, [`dns-test-service.${domain()}`]))

  it('should resolve DNS of partial qualified names for services [LinuxOnly] [Conformance]', () => {
    const names = ['', `.${s.namespace}`, `.${s.namespace}.svc`]
    expectServiceRecords(
      () => `${s.namespace}.svc`,
      names.map((end) => `dns-test-service${end}`),
    )
  })

  it('should provide DNS for ExternalName services [Conformance]', () => {
    const name = `dns-test-service-3.${domain()}`
    const probeCommand = (type: string, text: string) => {
      probe(`dig +short ${name} ${type} > /results/it;`, ['it'], {}, text)
      s.send({ method: 'DELETE', path: s.path('pods', 'it'), query: { gracePeriodSeconds: '0' } })
      s.until('the pod is deleted', () => !s.has('it'))
    }
    service('dns-test-service-3', { type: 'ExternalName', externalName: 'foo.example.com' })
    probeCommand('CNAME', 'foo.example.com.')
    s.patch('services', 'dns-test-service-3', { spec: { externalName: 'bar.example.com' } })
    probeCommand('CNAME', 'bar.example.com.')
    const spec = { type: 'ClusterIP', ports: [{ port: 80, name: 'http', protocol: 'TCP' }] }
    const { body } = s.patch('services', 'dns-test-service-3', { spec })
    const { clusterIP = '' } = (body as Service).spec
    probeCommand('A', clusterIP)
  })

  it('should support configurable pod DNS nameservers [Conformance]', () => {
    const dnsConfig = { nameservers: ['1.1.1.1'], searches: ['resolv.conf.local'] }
    s.start('it', { dnsPolicy: 'None', dnsConfig, containers: [{}] })
    expect(s.exec('it', ['/agnhost', 'dns-suffix']).stdout).toContain('resolv.conf.local')
    expect(s.exec('it', ['/agnhost', 'dns-server-list']).stdout).toContain('1.1.1.1')
  })
})
