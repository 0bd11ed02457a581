import { createPrivateKey, X509Certificate } from 'node:crypto'
import { readFileSync } from 'node:fs'
import { expect, test } from 'vitest'
import { TemplateError } from '../../../std/go-template/syntax'
import { renderTemplates } from './engine'
import type { TemplateHost } from './host'
import { capabilitiesObject, filesObject } from './objects'

const name = 'c/templates/t.yaml'

/** Returns the output of one template, or `Error: ` and the message. */
function render(
  text: string,
  host: Partial<TemplateHost> = {},
  partials: { [name: string]: string } = {},
): string {
  const scope = {
    Values: {
      count: 3,
      big: 1e6,
      half: 0.5,
      name: 'web',
      list: ['a', 1, null],
      map: { b: 2, a: { c: 'd' } },
    },
    Release: {},
    Chart: {},
    Files: filesObject([
      ['files/a.txt', 'one\ntwo\n'],
      ['files/sub/b.bin', '\xff\x00\xc3\xa9'],
    ]),
    Capabilities: capabilitiesObject({
      kubeVersion: { version: 'v1.36.0', major: '1', minor: '36' },
      apiVersions: ['v1', 'apps/v1'],
    }),
  }
  const files = Object.entries({ [name]: text, ...partials }).map(([name, text]) => ({
    name,
    text,
    scope,
    basePath: 'c/templates',
  }))
  let draws = 0
  const random = () => (++draws * Math.SQRT2) % 1
  try {
    return renderTemplates(files, { now: 1.7e12, random, ...host }).get(name) ?? ''
  } catch (error) {
    if (!(error instanceof TemplateError)) throw error
    return `Error: ${error.message}`
  }
}

// Each line has a template, with ⏎ for a line break, and the result of Helm 4.2.0 as JSON.
const recorded = readFileSync(new URL('testdata/templates.tsv', import.meta.url), 'utf8')
  .trim()
  .split('\n')
  .map((line) => line.split('\t') as [string, string])

test.each(recorded)('%s', (template, expected) => {
  expect(render(template.replaceAll('⏎', '\n'))).toBe(JSON.parse(expected))
})

test("the parent chart's first definition wins, unless it is blank", () => {
  const partials = {
    'c/charts/sub/templates/_a.tpl': '{{define "x"}}sub{{end}}{{define "y"}}sub{{end}}',
    'c/templates/_a.tpl': '{{define "x"}}a{{end}}{{define "y"}} {{end}}',
    'c/templates/_b.tpl': '{{define "x"}}b{{end}}',
  }
  expect(render('{{include "x" .}} {{template "y"}}', {}, partials)).toBe('a sub')
})

test('the time, random values and objects come from the host', () => {
  const text = '{{now | date "2006-01-02"}} {{randAlpha 3}} {{(lookup "v1" "Pod" "a" "b").size}}'
  expect(render(text, { random: () => 0, lookup: () => ({ size: 1e6 }) })).toBe(
    '2023-11-14 AAA 1000000',
  )
})

test('OpenSSL accepts a generated certificate', () => {
  const text = `{{$ca := genCA "ca" 1}}
    {{list $ca (genSignedCert "web" (list "10.0.0.1") (list "web.svc") 1 $ca) | toJson}}`
  const [ca, server] = JSON.parse(render(text))
  const [issuer, certificate] = [new X509Certificate(ca.Cert), new X509Certificate(server.Cert)]
  expect(issuer.ca).toBe(true)
  expect(certificate.verify(issuer.publicKey)).toBe(true)
  expect(certificate.checkPrivateKey(createPrivateKey(server.Key))).toBe(true)
  expect(certificate.subjectAltName).toBe('DNS:web.svc, IP Address:10.0.0.1')
})

test.each([
  ['{{define "a"}}{{include "a" .}}{{end}}{{include "a" .}}', 'nested reference name: a'],
  ['{{tpl "{{tpl . .}}" "{{tpl . .}}"}}', 'nested reference name'],
  ['{{define "a"}}{{template "a"}}{{end}}{{template "a"}}', 'maximum template depth'],
  ['{{set .Values "self" .Values | toYaml}}', 'maximum template depth'],
  ['{{set .Values "self" .Values}}', 'maximum template depth'],
  ['{{until 1e9}}', 'steps'],
  ['{{range 100000}}{{range 100000}}{{$x := list 1 2 3}}{{end}}{{end}}', 'steps'],
  ['{{$d := 1}}{{range 60}}{{$d = list $d $d}}{{end}}{{toJson $d}}', 'steps'],
  ['{{range 1000}}{{printf "%999999d" 1}}{{end}}', 'steps'],
  ['{{$s := "a"}}{{range 60}}{{$s = cat $s $s}}{{end}}', 'characters'],
  ['{{repeat 9999 "\\n" | indent 999999}}', 'characters'],
  ['{{encryptAES "a" "b"}}', "Kubarium doesn't simulate"],
])('refuses %s', (template, message) => {
  expect(render(template)).toMatch(new RegExp(`^Error: .*${name}:1:.*${message}`, 's'))
})
