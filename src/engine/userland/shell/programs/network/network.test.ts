import { describe, expect, it } from 'vitest'
import { TestComputer } from '../../../../../testing/fixtures/computer'
import { LocalNetwork } from '../../../../../testing/fixtures/local-network'
import { nameServer } from '../../../../../testing/fixtures/name-server'
import { Future } from '../../../../sim/task'
import { seconds } from '../../../../sim/time'
import { newProgram } from '../../../files/node'
import { networkPrograms } from '.'

const names = Object.keys(networkPrograms)

function newComputer(stylePrefix = '') {
  const web = new LocalNetwork('10.96.1.2')
  web.listen(80, 1, {
    name: 'web',
    http: ({ method, path, body }) => ({
      status: path === '/old' ? 302 : path === '/none' ? 404 : 200,
      headers: { 'Content-Type': 'text/plain', ...(path === '/old' ? { Location: '/new' } : {}) },
      body: path === '/none' ? 'nothing\n' : `${method} ${path} ${body}\n`,
    }),
    onMessage: ({ text }) => `said ${text}`,
  })
  const fullName = 'web.default.svc.cluster.local'
  const dns = new LocalNetwork('10.96.0.10')
  dns.listen(53, 1, nameServer({ [fullName]: web.address }))
  const network = new LocalNetwork('10.0.0.1', { web, [fullName]: web, gone: 'timeout', dns })
  const files = {
    'dev/null': '',
    'etc/resolv.conf':
      'search default.svc.cluster.local svc.cluster.local cluster.local\nnameserver 10.96.0.10\noptions ndots:5\n',
    ...Object.fromEntries(names.map((name) => [`bin/${name}`, newProgram(stylePrefix + name)])),
  }
  return new TestComputer(files, networkPrograms, network)
}

/**
 * Runs a command line on a new computer, and returns its standard output, standard error and exit
 * code.
 */
function runCommand(line: string, stylePrefix = '', input = '') {
  const result = newComputer(stylePrefix).run(line.split(' '), { input, timeout: seconds(200) })
  return [result.stdout, result.stderr, result.code]
}

describe('curl', () => {
  it.each([
    ['curl -s web/a', 'GET /a \n', '', 0],
    ['curl -s -d x=1 web', 'POST / x=1\n', '', 0],
    ['curl -s -X PUT --data-raw @a web', 'PUT / @a\n', '', 0],
    ['curl -sG -d x=1 web/q', 'GET /q?x=1 \n', '', 0],
    ['curl -sL web/old', 'GET /new \n', '', 0],
    ['curl -sf web/none', '', '', 22],
    ['curl -sSf web/none', '', 'curl: (22) The requested URL returned error: 404\n', 22],
    ['curl -so /dev/null -w %{http_code} web/none', '404', '', 0],
    ['curl -s nosuch', '', '', 6],
    ['curl -sS nosuch', '', 'curl: (6) Could not resolve host: nosuch\n', 6],
    [
      'curl -sS web:81',
      '',
      'curl: (7) Failed to connect to web port 81 after 0 ms: Could not connect to server\n',
      7,
    ],
    ['curl -s --resolve other:80:10.96.1.2 other/b', 'GET /b \n', '', 0],
    ['curl -s web/1 web/2', 'GET /1 \nGET /2 \n', '', 0],
    ['curl -s web/[1-2]', 'GET /1 \nGET /2 \n', '', 0],
    [
      'curl --foo',
      '',
      "curl: option --foo: is unknown\ncurl: try 'curl --help' or 'curl --manual' for more information\ncurl: --foo is unknown, or Kubarium doesn't simulate it\n",
      2,
    ],
    [
      'curl -sSk https://web',
      '',
      'curl: (7) Failed to connect to web port 443 after 0 ms: Could not connect to server\n',
      7,
    ],
  ])('%s', (line, stdout, stderr, code) => {
    expect(runCommand(line)).toEqual([stdout, stderr, code])
  })

  it('prints its progress meter when there is no terminal', () => {
    expect(runCommand('curl web')[1]).toMatch(/^ {2}% Total {4}% Received/)
  })
})

describe('busybox wget', () => {
  it.each([
    ['wget -qO- web/a', 'GET /a \n', '', 0],
    ['wget -qO- web/none', '', 'wget: server returned error: HTTP/1.1 404 Not Found\n', 1],
    [
      'wget -O- web:81',
      '',
      "Connecting to web:81 (10.96.1.2:81)\nwget: can't connect to remote host (10.96.1.2): Connection refused\n",
      1,
    ],
    ['wget -qO- nosuch', '', "wget: bad address 'nosuch'\n", 1],
    ['wget -qO- nosuch:80/a', '', "wget: bad address 'nosuch:80'\n", 1],
    ['wget -qO- https://me@nosuch', '', "wget: bad address 'nosuch'\n", 1],
    ['wget -T 2 -qO- gone', '', 'wget: download timed out\n', 1],
    ['wget --spider web', '', 'Connecting to web (10.96.1.2:80)\nremote file exists\n', 0],
    ['wget -q --post-data=a -O- web', 'POST / a\n', '', 0],
  ])('%s', (line, stdout, stderr, code) => {
    expect(runCommand(line)).toEqual([stdout, stderr, code])
  })
})

describe('GNU wget', () => {
  it.each([
    ['wget -qO- web/a', 'GET /a \n', '', 0],
    ['wget -qO- web/none', '', '', 8],
    [
      'wget -t1 web:81',
      '',
      /Connecting to web \(web\)\|10.96.1.2\|:81... failed: Connection refused.\n$/,
      4,
    ],
    ['wget nosuch', '', /wget: unable to resolve host address ‘nosuch’\n$/, 4],
    ['wget web/a', '', /‘a’ saved \[8\/8\]\n\n$/, 0],
  ])('%s', (line, stdout, stderr, code) => {
    const [out, err, exitCode] = runCommand(line, 'gnu/')
    expect([out, exitCode]).toEqual([stdout, code])
    expect(err).toMatch(stderr)
  })
})

describe('DNS tools', () => {
  const head = 'Server:\t\t10.96.0.10\nAddress:\t10.96.0.10:53\n\n'
  it.each([
    [
      'nslookup web.default.svc.cluster.local',
      `${head}Name:\tweb.default.svc.cluster.local\nAddress: 10.96.1.2\n\n\n`,
      0,
    ],
    [
      'nslookup web.default',
      `${head}** server can't find web.default: NXDOMAIN\n\n** server can't find web.default: NXDOMAIN\n\n`,
      1,
    ],
    ['dig +short web.default.svc.cluster.local', '10.96.1.2\n', 0],
    ['host web', 'web.default.svc.cluster.local has address 10.96.1.2\n', 0],
    ['host nosuch', 'Host nosuch not found: 3(NXDOMAIN)\n', 1],
  ])('%s', (line, stdout, code) => {
    expect(runCommand(line)).toEqual([stdout, '', code])
  })

  it('nslookup tries each search domain, and busybox also reports the failed names', () => {
    const [stdout, , code] = runCommand('nslookup web')
    expect(stdout).toContain('Name:\tweb.default.svc.cluster.local\nAddress: 10.96.1.2\n')
    expect(stdout).toContain("** server can't find web.svc.cluster.local: NXDOMAIN\n")
    expect(code).toBe(1)
    expect(runCommand('nslookup web', 'gnu/')).toEqual([
      'Server:\t\t10.96.0.10\nAddress:\t10.96.0.10#53\n\nName:\tweb.default.svc.cluster.local\nAddress: 10.96.1.2\n\n',
      '',
      0,
    ])
  })
})

describe('connections', () => {
  it.each([
    ['nc -zv web 80', '', '', 'web (10.96.1.2:80) open\n', 0],
    ['nc -zv web 81', '', '', 'nc: web (10.96.1.2:81): Connection refused\n', 1],
    ['nc -w 2 web 80', 'hello\n', 'said hello\n', '', 0],
    [
      'nc web 80',
      'GET /x HTTP/1.1\r\nHost: web\r\n\r\n',
      'HTTP/1.1 200 OK\r\nContent-Type: text/plain\r\n\r\nGET /x \n',
      '',
      0,
    ],
    ['nc -zv nosuch 80', '', '', "nc: bad address 'nosuch'\n", 1],
    [
      'telnet web 81',
      '',
      '',
      "telnet: can't connect to remote host (10.96.1.2): Connection refused\n",
      1,
    ],
    ['ping -c 1 nosuch', '', '', "ping: bad address 'nosuch'\n", 1],
  ])('%s', (line, input, stdout, stderr, code) => {
    expect(runCommand(line, '', input)).toEqual([stdout, stderr, code])
  })

  it('nc -l accepts a connection, prints the request and responds with its standard input', () => {
    const c = newComputer()
    const nc = c.start(['nc', '-l', '-p', '99'], { input: 'HTTP/1.1 201 Created\r\n\r\nmade\n' })
    c.advance(seconds(1))
    expect(c.run(['curl', '-sw', '%{http_code}', 'localhost:99']).stdout).toBe('made\n201')
    c.advance(seconds(1))
    expect(nc.stdout).toMatch(/^GET \/ HTTP\/1.1\r\nHost: localhost:99\r\n/)
    expect(nc.code).toBe(0)
  })

  it('ping reports how many packets it sent and received', () => {
    const [stdout, , code] = runCommand('ping -c 2 web')
    expect(stdout).toMatch(
      /^PING web \(10.96.1.2\): 56 data bytes\n64 bytes from 10.96.1.2: seq=0 ttl=64 time=0\.\d+ ms\n/,
    )
    expect(stdout).toContain(
      '\n--- web ping statistics ---\n2 packets transmitted, 2 packets received, 0% packet loss\n',
    )
    expect(code).toBe(0)
    expect(runCommand('ping -c 1 -W 1 gone', 'gnu/')[0]).toMatch(
      /1 packets transmitted, 0 received, 100% packet loss, time \d+ms\n\n$/,
    )
  })

  it('netstat and ss list listening sockets, and ip lists addresses', () => {
    const c = newComputer()
    c.start(['nc', '-l', '-p', '99'])
    c.advance(seconds(1))
    expect(c.run(['netstat', '-tlnp']).stdout).toMatch(
      /tcp {8}0 {6}0 0.0.0.0:99 {14}0.0.0.0:\* {15}LISTEN {6}1\/nc/,
    )
    expect(c.run(['ss', '-tln']).stdout).toMatch(/LISTEN 0 {6}511 {9}0.0.0.0:99/)
    expect(c.run(['ip', 'a']).stdout).toContain('inet 10.0.0.1/24 brd 10.0.0.255 scope global eth0')
  })
})

describe('ip', () => {
  it.each([
    ['ip -4 addr show wlan7', '', 'Device "wlan7" does not exist.\n', 1],
    ['ip link show dev wlan7', '', 'Device "wlan7" does not exist.\n', 1],
    ['ip addr show cni0', '', "ip: cni0 is unknown, or Kubarium doesn't simulate it\n", 1],
    ['ip -4 -br addr show lo', 'lo               UNKNOWN        127.0.0.1/8 \n', '', 0],
    [
      'ip -o -4 addr show scope global',
      '2: eth0    inet 10.0.0.1/24 brd 10.0.0.255 scope global eth0\\       valid_lft forever preferred_lft forever\n',
      '',
      0,
    ],
    ['ip route show default', 'default via 10.0.0.1 dev eth0 \n', '', 0],
    [
      'ip route show default table 7',
      'default via 10.0.0.1 dev eth0 \n',
      `ip: Kubarium doesn't simulate "table 7" here, so it has no effect\n`,
      0,
    ],
  ])('%s', (line, ...expected) => {
    expect(runCommand(line, 'gnu/')).toEqual(expected)
  })
})

it.each([
  ['curl -s https://get.helm.sh/a', 'name', ['refused https://get.helm.sh/a']],
  ['wget -q http://github.com/', 'name', ['refused http://github.com/']],
  ['ping -c 1 github.com', 'name', ['refused github.com']],
  ['curl -s github.com', 'timeout', []],
  ['curl -s web.shop', 'name', []],
  ['curl -s shop.example.com', 'name', []],
] as const)('%s, whose lookup fails with %s, records %j', (line, fault, expected) => {
  const c = newComputer()
  const gaps: string[] = []
  c.computer.network.resolve = () => Future.resolved({ ok: false, fault })
  const { recordGap } = c.computer
  c.computer.recordGap = (gap) => {
    gaps.push(`${gap.handling} ${gap.name}`)
    return recordGap(gap)
  }
  c.run(line.split(' '))
  expect(gaps).toEqual(expected)
})
