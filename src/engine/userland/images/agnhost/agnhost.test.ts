import { describe, expect, it } from 'vitest'
import { ImageComputer } from '../../../../testing/fixtures/image-computer'
import { LocalNetwork } from '../../../../testing/fixtures/local-network'
import { seconds } from '../../../sim/time'
import { makePath } from '../../files/make-path'
import { networkPrograms } from '../../shell/programs/network'
import { shellPrograms } from '../../shell/programs/shell'
import { findImage } from '../catalogue'

function newComputer(network?: LocalNetwork) {
  const found = findImage('registry.k8s.io/e2e-test-images/agnhost', '2.53')
  if (!found.ok) throw new Error(found.missing)
  return new ImageComputer(found.image, { ...networkPrograms, ...shellPrograms }, network)
}

const get = (c: ImageComputer, url: string) => c.run(['curl', '-s', url]).stdout

describe('agnhost', () => {
  it("mounttest prints a file's content, mode and owner, and fails for a missing file", () => {
    const c = newComputer()
    const result = c.boot([
      'mounttest',
      '--new_file_0666=/tmp/a',
      '--file_mode=/tmp/a',
      '--file_perm=/tmp/a',
      '--file_owner=/tmp/a',
    ])
    expect(result.stdout).toBe(
      'content of file "/tmp/a": mount-tester new file\n\nmode of file "/tmp/a": -rw-rw-rw-\nperms of file "/tmp/a": -rw-rw-rw-\nowner UID of "/tmp/a": 0\nowner GID of "/tmp/a": 0\n',
    )
    expect(result.code).toBe(0)
    const missing = c.boot(['mounttest', '--file_content=/none'])
    expect(missing.stdout).toBe(
      'error reading file content for "/none": open /none: no such file or directory\n',
    )
    expect(missing.code).toBe(1)
  })

  it('mounttest polls a file until it has the expected content', () => {
    const c = newComputer()
    const files = c.computer.files.for({ uid: 0, gid: 0 })
    files.write('/tmp/b', 'old')
    const result = c.boot(['mounttest', '--file_content_in_loop=/tmp/b'])
    files.write('/tmp/b', 'mount-tester new file\n')
    c.advance(seconds(5))
    expect(result.stdout).toContain(
      'Unexpected content. Expected: mount-tester new file\n. Retrying\n',
    )
    expect(result.code).toBe(0)
  })

  it('netexec serves its endpoints, dials other servers and runs shell commands', () => {
    const other = new LocalNetwork('10.0.0.7')
    other.listen(8081, 1, { name: 'other', protocol: 'udp', onMessage: ({ text }) => `${text}!` })
    const c = newComputer(new LocalNetwork('10.0.0.1', { other }))
    const netexec = c.boot(['netexec', '--http-port=80'])
    expect(get(c, 'localhost/hostname')).toBe('test')
    expect(get(c, 'localhost/echo?msg=a%20b')).toBe('a b')
    expect(get(c, 'localhost/clientip')).toMatch(/^10\.0\.0\.1:\d+$/)
    expect(get(c, 'localhost/dial?host=127.0.0.1&port=80&request=hostname&tries=2')).toBe(
      '{"responses":["test","test"]}',
    )
    expect(get(c, 'localhost/dial?host=other&port=8081&request=hi&protocol=udp')).toBe(
      '{"responses":["hi!"]}',
    )
    expect(get(c, 'localhost/shell?cmd=echo%20hi')).toBe('{"output":"hi\\n"}')
    expect(get(c, 'localhost/shell?cmd=exit%203')).toBe('{"error":"exit status 3"}')
    expect(netexec.stderr).toContain('GET /echo?msg=a b&code=\n')
    get(c, 'localhost/exit?code=4')
    c.advance(seconds(1))
    expect(netexec.code).toBe(4)
  })

  it.each([
    [['entrypoint-tester', 'a', 'b'], '[/agnhost entrypoint-tester a b]\n'],
    [['pause'], 'Paused\n'],
    [['nonewprivs'], 'Effective uid: 0\n'],
    [['dns-suffix'], '\n'],
  ])('prints the expected output for the subcommand %s', (args, text) => {
    expect(newComputer().boot(args).stdout).toBe(text)
  })

  it('logs-generator prints the requested number of log lines', () => {
    const result = newComputer().boot(
      ['logs-generator', '--log-lines-total=5', '--run-duration', '4s'],
      { timeout: seconds(9) },
    )
    expect(
      result.stderr.match(/\] \d (GET|PUT|POST) \/api\/v1\/namespaces\/\S+ \d{3}\n/g),
    ).toHaveLength(5)
    expect(result.code).toBe(0)
  })

  it('liveness is healthy for ten seconds and then fails', () => {
    const c = newComputer()
    c.boot(['liveness'])
    expect(get(c, 'localhost:8080/healthz')).toBe('ok')
    c.advance(seconds(11))
    expect(get(c, 'localhost:8080/healthz')).toMatch(/^error: \d+/)
  })

  it.each([
    ['always-deny', {}, '"allowed":false,"status":{"message":"this webhook denies all requests"}'],
    [
      'configmaps',
      { data: { 'webhook-e2e-test': 'webhook-disallow' } },
      '"reason":"the configmap contains unwanted key and value"',
    ],
    ['mutating-configmaps', { data: { 'mutation-start': 'yes' } }, '"patchType":"JSONPatch"'],
    ['pods', { metadata: {}, spec: { containers: [{ name: 'a' }] } }, '"allowed":true'],
  ])('webhook returns an admission response for the path %s', (path, object, text) => {
    const c = newComputer()
    c.boot(['webhook', '--port=8444'])
    const body = JSON.stringify({
      apiVersion: 'admission.k8s.io/v1',
      kind: 'AdmissionReview',
      request: { uid: 'u', operation: 'CREATE', object },
    })
    const result = c.run([
      'curl',
      '-sk',
      '-H',
      'Content-Type: application/json',
      '-d',
      body,
      `https://localhost:8444/${path}`,
    ])
    expect(result.stdout).toContain('"response":{"uid":"u",')
    expect(result.stdout).toContain(text)
  })

  it('guestbook stores and returns entries', () => {
    const c = newComputer()
    c.boot(['guestbook', '--http-port', '6379'])
    expect(get(c, 'localhost:6379/set?key=messages&value=hello')).toBe('{"message":"Updated"}')
    expect(get(c, 'localhost:6379/get?key=messages')).toBe('{"data":"hello"}')
  })

  it('nettest needs a service account token, and counts the peers that contact it', () => {
    const c = newComputer()
    const result = c.boot(['nettest', '--peers=1'])
    expect(result.stderr).toContain('Unable to create config; error: open /var/run/secrets/')
    expect(result.code).toBe(1)
    const token = '/var/run/secrets/kubernetes.io/serviceaccount/token'
    const files = c.computer.files.for({ uid: 0, gid: 0 })
    makePath(files, token, true)
    files.write(token, 'secret')
    c.boot(['nettest', '--peers=1'])
    const write = ['curl', '-s', '-d', '{"Source": "prestop"}', 'localhost:8080/write']
    expect(c.run(write).stdout).toBe('{"Hostname":"test"}\n')
    expect(JSON.parse(get(c, 'localhost:8080/read'))).toMatchObject({ Received: { prestop: 1 } })
    expect(get(c, 'localhost:8080/status')).toBe('running')
  })

  it('port-forward-tester sends chunks to a client that sends the expected data', () => {
    const c = newComputer()
    const variables = { BIND_PORT: '80', EXPECTED_CLIENT_DATA: 'abc', CHUNKS: '3', CHUNK_SIZE: '2' }
    const result = c.boot(['port-forward-tester'], {
      variables: { ...variables, CHUNK_INTERVAL: '9' },
    })
    expect(c.run(['sh', '-c', 'echo abc | nc localhost 80']).stdout).toBe('xxxxxx')
    c.advance(seconds(1))
    expect(result.stdout).toBe(
      'Accepted client connection\nReceived expected client data\nShutting down connection\nDone\n',
    )
    expect(result.code).toBe(0)
  })

  it('net half-closes a connection while its client waits', () => {
    const c = newComputer()
    c.boot(['net', '--serve=0.0.0.0:8889'])
    const serve = ['curl', '-s', '-d', '{"LocalAddr":"127.0.0.1:9999"}']
    const server = c.start([...serve, 'localhost:8889/run/nat-closewait-server'])
    c.advance(seconds(1))
    const options = '--options={"RemoteAddr":"127.0.0.1:9999","PostFinTimeoutSeconds":2}'
    const client = c.boot(['net', '--runner=nat-closewait-client', options])
    c.advance(seconds(3))
    expect(client.stdout).toContain('# Server has half-closed the connection, waiting 2 seconds\n')
    expect(client.code).toBe(0)
    expect(server.stdout).toMatch(/^ok\noutput:\n\n# Server listening on 127.0.0.1:9999\n/)
    expect(c.boot(['net']).code).toBe(1)
  })

  it('resource-consumer-controller splits the requested load across consumers', () => {
    const receivedBodies: string[] = []
    const consumers = new LocalNetwork('10.0.0.7')
    const http = ({ body }: { readonly body: string }) => {
      receivedBodies.push(body)
      return { status: 200, body: '' }
    }
    consumers.listen(8080, 1, { name: 'consumer', http })
    const host = 'resource-consumer.default.svc.cluster.local'
    const c = newComputer(new LocalNetwork('10.0.0.1', { [host]: consumers }))
    c.boot(['resource-consumer-controller'])
    const post = (data: string) => c.run(['curl', '-s', '-d', data, 'localhost:8080/ConsumeCPU'])
    expect(post('millicores=250&durationSec=5&requestSizeMillicores=100').stdout).toBe(
      'RC manager: sending 2 requests to consume 100 millicores each and 1 request to consume 50 millicores\nConsumed 100 millicores\nConsumed 100 millicores\nConsumed 50 millicores\n',
    )
    expect(receivedBodies.at(-1)).toBe('millicores=50&durationSec=5')
    expect(post('millicores=250').stdout).toBe('not given function argument\n')
  })

  it('audit-proxy prints the audit events that it receives', () => {
    const c = newComputer()
    const result = c.boot(['audit-proxy'])
    const list = '{"kind":"EventList","items":[{"auditID":"a"}]}'
    c.run(['curl', '-s', '-d', list, 'localhost:8080'])
    expect(result.stdout).toBe('{"kind":"Event","apiVersion":"audit.k8s.io/v1","auditID":"a"}\n')
  })
})
