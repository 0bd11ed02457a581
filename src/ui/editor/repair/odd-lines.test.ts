import { expect, it } from 'vitest'
import { parseManifest } from '#manifest/parse/parse-manifest'
import { withLineEdit } from '#manifest/repair/line-edit'
import { web } from '../../../testing/page/manifests'
import { readDrafts } from '../drafts/read-drafts'
import { findOddLines } from './odd-lines'

function draftsOf(text: string) {
  const parsed = parseManifest(text)
  return readDrafts(text, {
    client: {
      parse: async () => parsed,
      locate: async (fields) => fields.map(({ document, path }) => parsed.locate(document, path)),
    },
    defaultNamespace: 'default',
  })
}

async function oddLinesOf(text: string, live = '') {
  const others = (await draftsOf(live)).map(({ object }) => object)
  return findOddLines(await draftsOf(text), others)
}

const plain = web(1, 'nginx')
const full = `${plain.replace(
  '            - containerPort: 80\n',
  `            - { name: http, containerPort: 80 }
          readinessProbe: { httpGet: { port: "http" } }
          volumeMounts:
            - { name: pages, mountPath: /a }
            - { name: pages, mountPath: /b }
      volumes:
        - name: pages
`,
)}      targetPort: http\n`

function withTypo(text: string, line: number, [right, wrong]: readonly [string, string]) {
  const lines = text.split('\n')
  return lines.with(line - 1, lines[line - 1]!.replace(right, wrong)).join('\n')
}

it.each([
  [[9, 13], 'web', 'shop'],
  [[9, 13], 'app', 'name'],
  [[9, 13, 33], 'app', 'ap'],
  [[9, 13, 33], 'web', 'wbe'],
  [[19, 36], 'http', 'htp'],
  [[20], '"http"', '"htp"'],
  [[22, 23, 25], 'pages', 'page'],
])('repairs each of the lines %j, in which %s became %s', async (lines, right, wrong) => {
  for (const line of lines) {
    const text = withTypo(full, line, [right, wrong])
    const found = await oddLinesOf(text)
    expect(found.map(({ edit }) => withLineEdit(text, edit))).toEqual([full])
    expect(found[0]!.correctLines).not.toContain(line)
  }
})

it('keeps a label that looks like a number in quotes', async () => {
  const text = withTypo(plain.replaceAll('app: web', 'app: "10"'), 9, ['"10"', 'l0'])
  expect(await oddLinesOf(text)).toMatchObject([{ edit: { lines: ['      app: "10"'] } }])
})

it('accepts a selector for pods that only the cluster has', async () => {
  const text = withTypo(plain, 27, ['web', 'web2'])
  expect(await oddLinesOf(text)).toHaveLength(1)
  expect(await oddLinesOf(text, plain.replaceAll('web', 'web2'))).toEqual([])
})

it("doesn't offer a volume in use for a mount that lacks its own", async () => {
  expect(await oddLinesOf(withTypo(full, 23, ['pages', 'cache']))).toEqual([])
})

it('accepts an expression with a value that no pod has', async () => {
  const budget = `---
apiVersion: policy/v1
kind: PodDisruptionBudget
metadata: { name: web }
spec:
  selector:
    matchExpressions: [{ key: app, operator: NotIn, values: [web2] }]
`
  expect(await oddLinesOf(plain + budget)).toEqual([])
})
