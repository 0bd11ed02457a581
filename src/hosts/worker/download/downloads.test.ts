import { once } from 'node:events'
import fs from 'node:fs'
import path from 'node:path'
import { afterAll, beforeAll, describe, expect, it } from 'vitest'
import type { DownloadResult } from '#engine/lab/host/download'
import { shellPath } from '#engine/lab/lab'
import type { RecordedRun, RunHistory } from '#engine/lab/runs/run'
import { parseRun, serializeRun } from '#engine/lab/runs/run-file'
import { defaultSpec } from '#engine/lab/spec/spec'
import { seconds } from '#engine/sim/time'
import { builtInFile } from '#engine/terminal-tools/helm/repository/built-in'
import { Engine } from '../engine'
import { type Downloader, refuseDownload } from './downloader'

const site = 'https://files.example.com'
const spec = { ...defaultSpec, masters: 1, workers: 1 }
const sample = path.join(import.meta.dirname, '../../../testing/stored/testdata/run-download.json')
const configMap = (name: string) => `{apiVersion: v1, kind: ConfigMap, metadata: {name: ${name}}}`
const ok = (body: string): DownloadResult => ({ status: 200, contentType: 'text/plain', body })

/** The URLs that any session has asked its host for. */
const requested: string[] = []
/** Called when a session requests `/slow`, which never gets a response. */
let onSlow: (signal: AbortSignal) => void = () => {}
const slowRequest = () => new Promise<AbortSignal>((resolve) => (onSlow = resolve))

const download: Downloader = async (url, signal) => {
  requested.push(url)
  const name = url.startsWith(site) ? url.slice(site.length + 1) : undefined
  if (name === undefined) return refuseDownload(url)
  if (name === 'slow') return new Promise(() => onSlow(signal))
  if (name === 'bytes') return ok('\x00\x80\xff')
  if (name.startsWith('charts/')) return ok(builtInFile(`builtin://${name}`) ?? '')
  if (name.endsWith('.yaml')) return ok(configMap(name.replace('.yaml', '')))
  return { status: 404, contentType: '', body: '' }
}

const sessions: Engine[] = []
async function start(past?: RunHistory): Promise<Engine> {
  const session = new Engine({ spec, speed: 0, past, download, onFailure: expect.fail })
  sessions.push(session)
  await session.booted
  return session
}

let first: Engine
beforeAll(async () => {
  first = await start()
})
afterAll(() => {
  for (const session of sessions) session.close()
})

/** Returns the line's output and errors. */
async function type(line: string, session = first): Promise<string> {
  const [result] = await session.command([{ type: 'typeLine', session: 'a', line }])
  return result?.ok ? `${result.typed?.stdout}${result.typed?.stderr}` : `${result?.error}`
}

function parse(text: string): RecordedRun {
  const parsed = parseRun(text, 'this engine')
  return parsed.ok ? parsed.run : expect.fail(parsed.error)
}

describe('a stored run', () => {
  it('is restored from its own downloads by another engine', async () => {
    await type(`kubectl apply -f ${site}/stored.yaml; curl -so file ${site}/bytes; wget ${site}/no`)
    const text = serializeRun({ ...(await first.run()), engine: 'recorded' })
    if (process.env.KUBARIUM_RECORD && !fs.existsSync(sample)) fs.writeFileSync(sample, text)
    const run = parse(fs.readFileSync(sample, 'utf8'))
    requested.length = 0
    // Without the stored outcome, nothing but the replayed commands can create the object and file.
    const restored = await start({ ...run, restore: { objects: [], mentions: '' } })
    const check = 'kubectl get cm stored -o name; base64 file'
    expect(await type(check, restored)).toBe('configmap/stored\nAID/\n')
    expect(requested).toEqual([])
  })

  it('has the archive of a chart, and an unchanged index only once', async () => {
    await type(`helm repo add a ${site}/charts; helm repo update && helm pull a/web --untar`)
    const text = serializeRun({ ...(await first.run()), engine: 'recorded' })
    expect(text.match(/"status": ?304/g)).toHaveLength(1)
    const restored = await start({ ...parse(text), restore: { objects: [], mentions: '' } })
    expect(await type('grep ^version web/Chart.yaml', restored)).toBe('version: 1.1.0\n')
  })

  it('replays exactly, and fetches nothing even if it ends during a download', async () => {
    const slow = slowRequest()
    const typed = type(`curl -s ${site}/slow`)
    await slow
    const run = parse(serializeRun({ ...(await first.run()), engine: 'this engine' }))
    requested.length = 0
    const replayed = await start(run)
    expect((await replayed.run()).traceHash).toBe(run.traceHash)
    await replayed.command([{ type: 'advance', by: '1s' }])
    expect([replayed.cluster.pendingDownloads, requested]).toEqual([[], []])
    first.cancel()
    expect(await typed).toBe('cancelled')
    await first.command([{ type: 'closeShell', session: 'a' }])
  })
})

describe("the user's computer", () => {
  it.each([
    [`kubectl create -f ${site}/a.yaml -f ${site}/b.yaml -o name`, 'configmap/a\nconfigmap/b\n'],
    ['kubectl get -f http://files.example.com/a.yaml -o name', 'configmap/a\n'],
    [`kubectl replace -f ${site}/a.yaml`, 'configmap/a replaced\n'],
    [`kubectl diff -f ${site}/c.yaml | grep name:`, '+  name: c\n'],
    [`kubectl delete -f ${site}/a.yaml -o name`, 'configmap/a\n'],
    [`kubectl apply -f ${site}/no`, 'server reported 404 Not Found, status code=404'],
    [`echo 'resources: [${site}/k.yaml]' > kustomization.yaml; kubectl kustomize .`, 'name: k\n'],
    ['kubectl apply -k github.com/a/b/c', "Kubarium doesn't simulate git"],
    [`curl -sLO ${site}/bytes; wget -q ${site}/bytes; cat bytes bytes.1 | base64`, 'AID/AID/\n'],
    [`curl -sI ${site}/bytes`, 'content-length: 3\r\n'],
    [`curl -fsS ${site}/no`, 'curl: (22) The requested URL returned error: 404'],
    [`curl -s -H 'X-Key: 1' ${site}/no`, "Headers aren't sent to the internet: x-key."],
    [`curl -s -A tea -H 'Accept: a/b' -H 'Host: c' ${site}/no`, 'host, user-agent, accept.'],
    [`curl -s -m 1 ${site}/no`, "doesn't simulate the download option --max-time,"],
    [`wget -q -T 1 ${site}/no`, "doesn't simulate the download option -T,"],
    [`{ curl -s ${site}/no; wget -q ${site}/no; } 2>&1 | wc -c | sed 's/.*/<&>/'`, '<0>'],
    ['curl -s example.com; echo $?', '7\nkubarium: Downloads are off in this run.\n'],
    ['curl -sS shop.example.com', 'curl: (6) Could not resolve host: shop.example.com\n'],
  ])('runs %s', async (line, output) => {
    expect(await type(line)).toContain(output)
  })

  it.each([
    [`curl -s -d a=b ${site}/a`, 'only GET requests'],
    [`curl -s -u me:secret ${site}/a`, 'without credentials'],
    ['curl -sS web.shop https://web.default', 'Could not resolve host: web.default'],
    ['curl -sS gone.eu-west-1.elb.amazonaws.com', 'Could not resolve host'],
    ['curl -sS https://a.192.168.1.1.nip.io:9', 'Failed to connect'],
    ['kubectl apply -f http://localhost:9/a', 'connect: connection refused'],
  ])('asks the host for nothing in %s', async (line, output) => {
    requested.length = 0
    expect(await type(line)).toContain(output)
    expect(requested).toEqual([])
  })

  it('keeps a paused clock still during a download, which Ctrl+C aborts', async () => {
    const request = { method: 'POST', path: shellPath, query: { shell: 'one' } } as const
    let output = ''
    let onPrinted = () => {}
    const terminal = first.transport.connect(request, (frame) => {
      if (frame.type === 'bytes') output += frame.bytes
      if (output.includes('name: tea')) onPrinted()
    })
    const press = (bytes: string) => terminal.send({ type: 'bytes', channel: 0, bytes })
    const { sim } = first.cluster
    const startedAt = sim.now
    const slow = slowRequest()
    press(`curl ${site}/slow\r`)
    const signal = await slow
    press('\x03')
    await once(signal, 'abort')
    press(`echo $?; curl -s ${site}/tea.yaml\r`)
    await new Promise<void>((resolve) => (onPrinted = resolve))
    expect(output).toMatch(/130.*name: tea/s)
    expect(sim.now - startedAt).toBeLessThan(seconds(1))
  })
})

it("never asks the host for an Ingress's own host", async () => {
  requested.length = 0
  await type('kubectl create ingress api --rule=api.example.edu/=api:80 --rule=example.com/=api:80')
  const hint = /kubarium: api.example.edu has no DNS record.*Ingress api/
  for (const command of ['curl', 'curl -d a=b', 'wget'])
    expect(await type(`${command} api.example.edu/`)).toMatch(hint)
  expect(await type('curl -s https://api.example.edu; echo $?')).toMatch(/^6/)
  expect(await type('kubectl apply -f http://api.example.edu/a.yaml')).toContain('no such host')
  expect(await type('curl example.com')).toMatch(/leads to another site.*Ingress api/)
  expect(requested).toEqual([])
  await type('kubectl delete ingress api')
})

it('gives pods and machines a marked placeholder, and never asks the host', async () => {
  requested.length = 0
  await first.command([{ type: 'settle' }])
  await type(
    'kubectl run box --image=busybox -- sleep 999; kubectl wait pod/box --for=condition=Ready',
  )
  const inPod = (url: string) => type(`kubectl exec box -- wget -qO- ${url}`)
  expect(await inPod('http://info.cern.ch')).toContain("Kubarium's placeholder for info.cern.ch")
  expect(await inPod('https://k8s.io/examples/a.yaml')).toContain('404 Not Found')
  expect(await inPod(`${site}/a.yaml`)).toContain('bad address')
  expect(await type('ssh worker-1 curl -sS https://example.com')).toContain('placeholder')
  expect(await type(`ssh master-1 kubectl apply -f ${site}/a.yaml`)).toContain('no internet access')
  expect(requested).toEqual([])
})
