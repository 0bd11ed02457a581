// The messages and exit codes are those of Debian's ab and hey, and of fortio's source.
import { beforeAll, describe, expect, it } from 'vitest'
import { seconds } from '#engine/sim/time'
import { Learner } from '../gallery/learner'
import { webDeployment } from './manifest'

let user: Learner

function runPod(name: string, container: object): void {
  const spec = { restartPolicy: 'Never', containers: [{ name, ...container }] }
  user.scenario.apply({ apiVersion: 'v1', kind: 'Pod', metadata: { name }, spec } as never)
}

beforeAll(() => {
  user = new Learner({ workers: 1 })
  user.scenario.apply(webDeployment('web', 4, 'nginx'))
  user.scenario.apply(webDeployment('none', 0, 'nginx'))
  user.scenario.apply(webDeployment('bin', 1, 'kennethreitz/httpbin'))
  runPod('client', { image: 'httpd' })
  runPod('fortio', { image: 'fortio/fortio' })
  user.waitForEndpoints('web', 4)
  user.waitForEndpoints('bin')
  user.wait(seconds(30))
  user.outputOf('client', 'apt-get update && apt-get install -y hey curl')
})

function run(line: string) {
  const { output, errors, code } = line.startsWith('fortio')
    ? user.exec('fortio', `/usr/bin/${line}`.split(' '))
    : user.shell('client', line)
  return { text: output + errors, code }
}

it.each([
  ['ab -n 250 -c 2 http://web/', 0, /Complete requests: +250\nFailed requests: +0\n/],
  ['ab -n 250 http://web/', 0, /Completed 200 requests\nFinished 250 requests\n$/],
  ['ab -k -n 4 http://bin/status/500', 0, /: +0\nNon-2xx responses: +4\nKeep-Alive requests: +4/],
  ['ab -t 3 -c 2 http://bin/delay/1', 0, /Requests per second: +1\.\d+ .*\n 100% +100\d /s],
  ['ab http://web', 22, /^ab: invalid URL\n/],
  ['ab -c 2 http://web/', 22, /concurrency level greater than total number/],
  ['ab -v 2 http://web/', 0, /Kubarium doesn't simulate -v/],
  ['ab http://none/', 111, /apr_socket_recv: Connection refused \(111\)/],
  ['ab -r -n 5 http://none/', 0, /Complete requests: +5\n.*\n.*Receive: 5,/],
  ['ab -s 1 http://bin/delay/2', 119, /The timeout specified has expired \(70007\)/],
  ['ab -n 9 http://bin/delay/1 & sleep 2.5; kill -INT $!; wait $!', 1, /Complete requests: +2\n/],
  ['hey -n 21 -c 2 http://web', 0, /\[200\]\t20 responses/],
  ['hey -z 3s -q 2 -c 2 http://web', 0, /\[200\]\t12 responses/],
  ['hey -n 4 -c 2 http://none', 0, /\[4\]\tGet "http:\/\/none": dial tcp 10\.\S+ connect: conn/],
  ['hey -n 1 -c 1 -t 1 http://bin/delay/2', 0, /\[1\]\t.*Client.Timeout exceeded/],
  ['timeout -s INT 1 hey -z 24h -c 3 http://bin/delay/2 | cat', 0, /\[200\]\t3 responses/],
  ['hey -n 2 http://web', 1, /^-n cannot be less than -c/],
  ['hey -z 5 http://web', 2, /^invalid value "5" for flag -z: parse error/],
  [
    'fortio load web',
    0,
    /Code 200 : 40 \(100.0 %\)\nAll done 40 calls \(plus 4 warmup\).* 8.0 qps/,
  ],
  ['fortio load -c 2 -qps 0 -n 21 bin/status/503', 0, /Code 503 : 21 .*\n.*plus 0 warmup/],
  ['fortio load none', 1, /Aborting because of error -1/],
  ['fortio load -allow-initial-errors -t 1s none', 0, /Code {2}-1 : 8 /],
  ['fortio load -n 2 localhost:8080/echo', 0, /Code 200 : 2 /],
])('%s exits with %d', (line, code, text) => {
  expect(run(line)).toEqual({ code, text: expect.stringMatching(text) })
})

it.each([
  ['ab -k -n 40 -c 1 http://web/?a', 1],
  ['ab -n 40 -c 1 http://web/?b', 4],
  ['hey -n 40 -c 1 http://web/?c', 1],
  ['hey -n 40 -c 1 -disable-keepalive http://web/?d', 4],
  ['fortio load -qps 0 -n 40 -c 1 http://web/?e', 1],
  ['fortio load -qps 0 -n 40 -c 1 -keepalive=false http://web/?f', 4],
])('%s reaches %d of four pods', (line, podCount) => {
  run(line)
  const request = `"GET ${line.slice(-3)} `
  expect(user.pods('web').filter((pod) => user.log(pod).includes(request))).toHaveLength(podCount)
})

it('says when a limit applies, and still sends every request', () => {
  const { text } = run('ab -q -r -n 3000 -c 3000 http://127.0.0.1:81/')
  expect(text).toMatch(/Time taken for tests: +[2-6]\.\d+ seconds\nComplete requests: +3000\n/)
  expect(text).toMatch(/-c is limited to 1000.\n.*limit of 500 requests a second.\n$/)
})

it("runs the images' entrypoints", () => {
  runPod('hey', { image: 'williamyeh/hey', args: ['-n', '2', '-c', '1', 'http://web'] })
  runPod('ab', { image: 'jordi/ab', args: ['http://web/'] })
  for (const name of ['hey', 'ab'])
    user.until(`${name} succeeds`, () => user.pod(name)?.status?.phase === 'Succeeded')
  expect(user.log('hey') + user.log('ab')).toMatch(/\t2 responses.*Complete requests: +1\n/s)
})

describe('/delay', () => {
  const curl = (url: string) => run(`curl -s -w ' %{http_code} %{time_total}' ${url}`).text

  it('waits at most ten seconds in httpbin', () => {
    expect(curl('bin/delay/1.5')).toMatch(/ 200 1\.5\d+$/)
    expect(curl('bin/delay/60')).toMatch(/ 200 10\.0\d+$/)
  })

  it('is refused above the limit in go-httpbin', () => {
    runPod('go', { image: 'mccutchen/go-httpbin' })
    user.wait(seconds(15))
    const address = `${user.pod('go')?.status?.podIP}:8080`
    expect(curl(`${address}/delay/200ms`)).toMatch(/ 200 0\.2\d+$/)
    expect(curl(`${address}/delay/11`)).toMatch(/duration 11s longer than 10s.* 400 0\.0\d+$/)
  })
})
