import { describe, expect, it } from 'vitest'
import { fieldProblems, parseFieldPath } from './field-path'
import { defaultLimits, parseManifest } from './parse-manifest'

const pod = (name: string) => `apiVersion: v1\nkind: Pod\nmetadata:\n  name: ${name}\n`

function billionLaughs(levels: number): string {
  const lines = ['a0: &a0 [lol, lol, lol, lol, lol, lol, lol, lol, lol]']
  for (let level = 1; level <= levels; level += 1) {
    const parts = Array.from({ length: 9 }, () => `*a${level - 1}`)
    lines.push(`a${level}: &a${level} [${parts.join(', ')}]`)
  }
  return lines.join('\n')
}

describe('parseManifest', () => {
  it('parses several documents and skips empty ones', () => {
    const { documents, errors } = parseManifest(
      `---\n${pod('a')}---\n---\n# nothing\n---\n${pod('b')}`,
    )
    expect(errors).toEqual([])
    expect(documents.map((d) => (d.value.metadata as { name: string }).name)).toEqual(['a', 'b'])
  })

  it("parses scalars and merge keys as kubectl's YAML 1.1 does", () => {
    const text =
      'on: yes\nmode: 0644\nport: 22:22\nday: 2026-01-01\nbase: &b { x: 1 }\nmore: { <<: *b, z: 2 }\n'
    expect(parseManifest(text).documents[0]!.value).toEqual({
      true: true,
      mode: 420,
      port: '22:22',
      day: '2026-01-01',
      base: { x: 1 },
      more: { x: 1, z: 2 },
    })
  })

  const invalid: { name: string; text: string; message: RegExp; line?: number }[] = [
    { name: 'broken YAML', text: 'a: 1\nb: [1, 2\nc: 3', message: /./, line: 3 },
    { name: 'a plain word', text: 'hello', message: /must be an object/, line: 1 },
    { name: 'a list', text: '- a\n- b', message: /must be an object/, line: 1 },
    {
      name: 'five megabytes',
      text: `a: ${'x'.repeat(5_000_000)}`,
      message: /4\.8 MB.*at most 2\.0 MB/,
    },
    {
      name: 'ten thousand documents',
      text: pod('x').concat('---\n').repeat(10_000),
      message: /10001 documents.*at most 500/,
    },
    { name: 'a billion laughs', text: billionLaughs(12), message: /too large once its aliases/ },
    {
      name: 'deep nesting in flow style',
      text: `a: ${'['.repeat(20_000)}`,
      message: /nested too deeply/,
    },
    {
      name: 'deep nesting on one line',
      text: `${'- '.repeat(20_000)}a`,
      message: /nested too deeply/,
    },
    {
      name: 'deep nesting in block style',
      text: Array.from({ length: 150 }, (_, i) => `${' '.repeat(i)}a:`).join('\n'),
      message: /nested too deeply/,
    },
    { name: 'an alias without an anchor', text: 'a: *nothing', message: /nothing/, line: 1 },
  ]
  it.each(invalid)(
    'rejects $name with a message and returns no documents',
    ({ text, message, line }) => {
      const { documents, errors } = parseManifest(text)
      expect(documents).toEqual([])
      expect(errors.length).toBeGreaterThan(0)
      expect(errors[0]!.message).toMatch(message)
      if (line !== undefined) expect(errors.some((f) => f.range?.startLine === line)).toBe(true)
    },
  )

  it.each([
    [
      'spec:\n  - name: a\n   image: b\n',
      "This isn't valid YAML. The mistake is on this line, or near it.",
    ],
    ['command: echo: hi\n', 'Put this value in quotes because it contains “: ”.'],
    ['metadata:\n\tname: web\n', 'Use spaces instead of tabs for indentation.'],
    ['schedule: * * * * *\n', 'Put this value in quotes. Without them, * refers to an anchor.'],
    [
      'command: [a, b\nimage: x\n',
      "A list or map above this line isn't closed. Add the missing ].",
    ],
    ['name: @web\n', "Put this value in quotes. It can't start with @ otherwise."],
    ['a: "b\nc: d\n', 'Close this text with another ".'],
    [
      'spec:\n  replicas: {{ .Values.replicas }}\n',
      'This is a Helm template. Run “helm template” and use its output.',
    ],
    [
      'kind: Pod\nspec:\n\u00a0\u00a0nodeName: a\n',
      'Replace the no-break space (U+00A0) here with a normal space.',
    ],
    ...[
      'kind: Pod\napiVersion:\u00a0v1\nmetadata: {}\n',
      'kind: Pod\n \u00a0apiVersion: v1\n',
      'kind: Pod\nmetadata:\u00a0\n  name: a\n',
      '# web\napiVersion:\u00a0v1\nkind:\u00a0Pod\n',
    ].map((text) => [text, 'Replace the no-break space (U+00A0) on line 2 with a normal space.']),
  ])('reports exactly one error for %j', (text, message) => {
    const { errors } = parseManifest(text)
    expect(errors.map((error) => error.message)).toEqual([message])
  })

  it('accepts wrapped lists and strings as kubectl does, and finds the fields after them', () => {
    const { documents, errors, locate } = parseManifest(
      `${pod('a')}  args: ["x", # first\n"y"]\n  text: "one\ntwo"\n  last: 1\n`,
    )
    expect(errors).toEqual([])
    expect(documents[0]!.value.metadata).toMatchObject({ args: ['x', 'y'], text: 'one two' })
    expect(locate(0, ['metadata', 'args', 1])).toMatchObject({ startLine: 6, startColumn: 1 })
    expect(locate(0, ['metadata', 'last'])).toMatchObject({ startLine: 9, startColumn: 3 })
  })

  it.each([
    ['  a: "\\/"', 'found unknown escape character'],
    ['  a: [b?c]', "did not find expected ',' or ']'"],
    ['--- a', 'invalid Yaml document separator: a'],
  ])('refuses %j, which only kubectl does', (line, problem) => {
    expect(parseManifest(`${pod('a')}---\n${pod('b')}${line}\n`).errors).toMatchObject([
      { message: `kubectl can't read this: ${problem}.`, range: { startLine: 10 } },
    ])
  })

  it('applies the value limit across all documents', () => {
    const limits = { ...defaultLimits, valuesMax: 40 }
    const { errors } = parseManifest(`${pod('a')}---\n${pod('b')}---\n${billionLaughs(1)}`, limits)
    expect(errors).toHaveLength(1)
  })

  it('treats __proto__ as an ordinary field', () => {
    const { value } = parseManifest('kind: Pod\n__proto__:\n  polluted: true\n').documents[0]!
    expect(Object.keys(value)).toContain('__proto__')
    expect(Object.getPrototypeOf(value)).toBe(Object.prototype)
    expect(({} as { polluted?: boolean }).polluted).toBeUndefined()
  })

  const text = `${pod('a')}---\nspec:\n  containers:\n    - name: one\n    - name: two\n      image: x\n`
  it.each([
    ['spec.containers[1].image', 10],
    ['spec.containers[0].image', 8],
    ['spec.containers[1].ports[0].containerPort', 9],
    ['spec.replicas', 6],
    ['spec.containers.image', 10],
    ['', 6],
  ])('finds the line of %s, or of its longest existing prefix', (path, line) => {
    expect(parseManifest(text).locate(1, parseFieldPath(path))?.startLine).toBe(line)
  })
})

describe('fieldProblems', () => {
  it('returns one problem for each cause', () => {
    const causes = [
      {
        field: 'spec.containers[0].image',
        message: 'Required value',
        reason: 'FieldValueRequired',
      },
    ]
    expect(fieldProblems({ message: 'Pod "a" is invalid', details: { causes } })).toEqual([
      {
        path: ['spec', 'containers', 0, 'image'],
        message: 'spec.containers[0].image: Required value',
      },
    ])
  })

  it('finds the fields that strict decoding names', () => {
    const message =
      'Deployment in version "v1" cannot be handled as a Deployment: strict decoding error: unknown field "spec.replcas", unknown field "spec.template.spec.containers[0].imge"'
    expect(fieldProblems({ message }).map((p) => p.path.join('/'))).toEqual([
      'spec/replcas',
      'spec/template/spec/containers/0/imge',
    ])
  })

  it('finds a field that has the wrong type', () => {
    const message =
      'Deployment in version "v1" cannot be handled as a Deployment: json: cannot unmarshal string into Go struct field DeploymentSpec.spec.replicas of type int32'
    expect(fieldProblems({ message })).toEqual([{ path: ['spec', 'replicas'], message }])
  })

  const containers = [
    { name: 'a', env: [{ name: 'A', value: 'x' }], resources: { limits: { cpu: '1' } } },
    { name: 'b', env: [{ value: 'x' }, { value: 5 }], resources: { limits: { cpu: 'lots' } } },
    { name: 'c', ports: [{ containerPort: 1 }, { containerPort: 1.5 }], args: ['a', 1] },
  ]
  it.each([
    [
      'number into Go struct field EnvVar.spec.containers.env.value of type string',
      '1.env.1.value',
    ],
    ['number into Go struct field Container.spec.containers.args of type string', '2.args.1'],
    [
      'number 1.5 into Go struct field ContainerPort.spec.containers.ports.containerPort of type int32',
      '2.ports.1.containerPort',
    ],
  ])('finds the value referred to by %s', (what, where) => {
    const [problem] = fieldProblems(
      { message: `json: cannot unmarshal ${what}` },
      { spec: { containers } },
    )
    expect(problem!.path.join('.')).toBe(`spec.containers.${where}`)
  })

  it('finds the invalid quantity', () => {
    const message = "quantities must match the regular expression '…'"
    const [problem] = fieldProblems({ message }, { spec: { containers } })
    expect(problem!.path.join('.')).toBe('spec.containers.1.resources.limits.cpu')
  })
})
