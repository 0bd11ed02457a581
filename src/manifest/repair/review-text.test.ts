import { describe, expect, it } from 'vitest'
import { loadSchema } from '../parse/kubernetes-schema'
import { withLineEdit } from './line-edit'
import { textReviewer } from './review-text'

const review = textReviewer(await loadSchema())

const deployment = `apiVersion: apps/v1
kind: Deployment
metadata:
  name: web
  labels:
    app: web
spec:
  selector:
    matchLabels:
      app: web
  template:
    metadata:
      labels:
        app: web
    spec:
      containers:
        - name: web
          image: nginx
          ports:
            - containerPort: 80
          env:
            - name: PORT
              value: "80"
            - name: HOST
              value: "*.test"
          args: [sleep, "5"]
`
const service = `apiVersion: v1
kind: Service
metadata:
  name: web
spec:
  ports:
    - port: 80
`

const repairsOf = (text: string) => review(text).flatMap(({ repairs }) => repairs)
const offered = (text: string) =>
  repairsOf(text).map(({ line, sentence }) => `${line}: ${sentence}`)
const repaired = (text: string) => withLineEdit(text, repairsOf(text)[0]!)

describe('a repair', () => {
  it.each([
    [
      '          image',
      '        image',
      '18: `image` belongs to the container. Indent it by 2 spaces more.',
    ],
    ['\nspec:', '\n spec:', '7: `spec` belongs at the top level. Indent it by 1 space less.'],
    ['  name: web', 'name: web', '4: `name` belongs under `metadata`. Indent it by 2 spaces more.'],
    ['\nmetadata:', '\nmetadata', '3: `metadata` needs a colon after it.'],
    ['image: nginx', 'image=nginx', '18: `image` needs a colon after it.'],
    ['image: nginx', 'image:nginx', '18: `image` needs a space after its colon.'],
    ['- containerPort', '-containerPort', '20: The dash needs a space after it.'],
    ['- name: HOST', '  name: HOST', '24: This line begins an item of `env`. Add a dash.'],
    ['  image', '- image', '18: `image` belongs to the container. Remove its dash.'],
    ['"80"', '80', "23: YAML doesn't read this value as text. Put it in quotes."],
    ['"5"', '5', "26: YAML doesn't read this value as text. Put it in quotes."],
    ['"*.test"', '*.test', "25: YAML doesn't read this value as text. Put it in quotes."],
    ['"*.test"', '"*.test', "25: This value's quote isn't closed."],
    ['Port: 80', 'Port: "80"', "20: This value can't be text. Remove its quotes."],
    [/- /g, '– ', "17: This dash is typographic, and YAML doesn't know it. Use `-`."],
    [/^ {8}/gm, '\t', "14: YAML can't be indented with tabs. Replace each with 8 spaces."],
    [/^ {2}/gm, '\u00a0 ', '4: This line has a special space, as web pages use. Use normal ones.'],
    [
      /^ {2}(?=name: web| *labels:\n {4}app| {2}app: web\nspec)/gm,
      '',
      '4: `name` belongs under `metadata`. Indent it and the next 2 lines by 2 spaces more.',
    ],
  ])('undoes the change of %j to %j', (right, wrong, offer) => {
    const text = deployment.replace(right, wrong)
    expect(offered(text)).toEqual([offer])
    expect(repaired(text)).toBe(deployment)
  })

  it('straightens the curly quotes that break a line', () => {
    const right = deployment.replace('*.test', 'a: b')
    expect(repaired(right.replace('"a: b"', '“a: b”'))).toBe(right)
  })

  it('passes a wrapped list that only kubectl accepts', () => {
    const right = deployment.replace('sleep, ', 'sleep,\n')
    expect(repaired(right.replace('image: ', 'image:'))).toBe(right)
  })

  it('separates two objects, and quotes a schedule', () => {
    expect(repaired(deployment + service)).toBe(`${deployment}---\n${service}`)
    const job = 'apiVersion: example.com/v1\nkind: Backup\nspec:\n  schedule: */1 * * * * # often\n'
    expect(repaired(job)).toContain('schedule: "*/1 * * * *" # often')
  })

  it.each(['port:80', 'port 80'])('finds %s inside braces', (wrong) => {
    const right = service.replace('port: 80', '{name: web, port: 80}')
    expect(offered(right.replace('port: 80', wrong))[0]).toMatch(/^7: `port` needs a/)
    expect(repaired(right.replace('port: 80', wrong))).toBe(right)
  })

  it('has both meanings, the declared field first', () => {
    const text = deployment.replace('\nspec:', '\n   namespace: shop\nspec:')
    expect(offered(text)).toEqual([
      '7: `namespace` may belong under `metadata`. Indent it by 1 space less.',
      '7: `namespace` may belong under `metadata.labels`. Indent it by 1 space more.',
    ])
  })

  it('takes several slips one by one, and passes a misspelled field', () => {
    const misspelled = deployment.replace('args:', 'arg:')
    const text = misspelled
      .replace('kind:', 'kind')
      .replace('  template', ' template')
      .replace('image: ', 'image:')
    expect(repaired(repaired(repaired(text)))).toBe(misspelled)
  })

  it('keeps the other documents, the line ends and the BOM', () => {
    const saved = (text: string) => `\uFEFF${service}---\n${text}`.replaceAll('\n', '\r\n')
    const text = saved(deployment.replace('image: ', 'image:'))
    expect(review(text)).toMatchObject([{ lines: { first: 9 }, repairs: [{ line: 26 }] }])
    expect(repaired(text)).toBe(saved(deployment))
  })

  it.each([
    ['a misspelled field, which could pass as a label', '\nspec:', '\n  namespce: a\nspec:'],
    [
      'a word that could be folded into the value above',
      'nginx\n',
      'nginx\n          latest one\n',
    ],
    ['an unclosed bracket', '"5"]', '"5"'],
    ['a Helm template', '"80"', '{{ .Values.port }}'],
    ['a missing field', '          image: nginx\n', ''],
    ['a line that is too far off', '          image', '    image'],
  ])("isn't offered for %s", (_, right, wrong) => {
    expect(offered(deployment.replace(right, wrong))).toEqual([])
  })

  it('leaves a document with a repeated key or a wrong value unbroken', () => {
    const states = ['- name: HOST', '"80"', 'image: '].map((right, index) => {
      const text = deployment.replace(right, ['  name: HOST', '80', 'image:'][index]!)
      return review(text).map(({ isBroken, explainsRefusal }) => [isBroken, explainsRefusal])
    })
    expect(states).toEqual([[[false, false]], [[false, true]], [[true, true]]])
  })

  it("doesn't edit within a very long line", () => {
    expect(offered(deployment.replace('"80"', `a: b${' '.repeat(10_000)}c`))).toEqual([])
  })

  it('is given up at the limit on tries', () => {
    const padding = `# ${'x'.repeat(1_100_000)}\n`
    const text = padding + deployment.replace('image: ', 'image:')
    expect(review(text)).toMatchObject([{ isBroken: true, repairs: [] }])
  })
})

describe('a suggested value', () => {
  const pod = (fields: string) =>
    `apiVersion: v1\nkind: Pod\nmetadata: {name: a}\nspec:\n  containers:\n  - name: a\n    image: a\n${fields}\n`
  const limits = (fields: string) => pod(`    resources:\n      limits: {${fields}}`)
  const mode = (digits: string) =>
    pod(`  volumes:\n  - {name: a, secret: {defaultMode: ${digits}}}`)
  const secret = (fields: string) =>
    `apiVersion: v1\nkind: Secret\nmetadata: {name: a}\n${fields}\n`
  const suggestionsOf = (text: string) => review(text).flatMap(({ suggestions }) => suggestions)

  it.each([
    [limits('memory: 1GB'), limits('memory: 1Gi')],
    [limits('cpu: 512m, memory: "512m"'), limits('cpu: 512m, memory: "512Mi"')],
    [limits('cpu: 500Mi'), limits('cpu: 500m')],
    [mode('644'), mode('0644')],
    [mode('400'), mode('0400')],
    [pod('  restartPolicy: never'), pod('  restartPolicy: Never')],
    [secret('data:\n  word: password'), secret('stringData:\n  word: password')],
    [secret('data:\n  a: YQ==\n  b: tiger'), secret('data:\n  a: YQ==\n  b: dGlnZXI=')],
    [secret('data:\n  a: cGFzc3dvcmQ'), secret('data:\n  a: cGFzc3dvcmQ=')],
    [secret('data:\n  a: "YQ="\n  b: tiger'), secret('data:\n  a: "YQ=="\n  b: tiger')],
    [secret('data:\n  a: Xk9pT2mZr4VbN7sLw1HcYQ'), secret('data:\n  a: Xk9pT2mZr4VbN7sLw1HcYQ==')],
    [secret('data:\n  a: “YQ==”'), secret('data:\n  a: "YQ=="')],
    [pod('    args: [“a, b”, ‘c’]'), pod(`    args: ["a, b", 'c']`)],
    [
      pod('    args: [a,\nb]\n  restartPolicy: never'),
      pod('    args: [a,\nb]\n  restartPolicy: Never'),
    ],
  ])('replaces what %j has', (text, right) => {
    expect(suggestionsOf(text).map((edit) => withLineEdit(text, edit))).toEqual([right])
  })

  it.each([
    limits('memory: 1G, cpu: 500m'),
    pod('    args: ["“a”"]'),
    pod('    workingDir: "a"#b'),
    limits('memory: 1181116006400m'),
    ...['0644', '420', '256', '493', '504', '511'].map(mode),
    secret('data:\n  word: cGFzc3dvcmQ='),
  ])('leaves %j alone', (text) => expect(review(text)).toEqual([]))
})
