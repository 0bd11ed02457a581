// Regression inputs that can make a parser throw or hang. The quick property test is unlikely to
// generate most of them.
import { expect, it } from 'vitest'
import { targets } from './targets'

it.each([
  ['Corefile', '. {\nrewrite rcode other a SERVFAIL NXDOMAIN\n}', false],
  ['Corefile', `. {\ntemplate IN A {\nanswer "${'{{ '.repeat(30_000)}"\n}\n}`, true],
  ['nginx configuration', 'http { '.repeat(20_000), false],
  [
    'nginx configuration',
    'events {} http { server { location / { proxy_pass http://127.0.0.1; } } }',
    true,
  ],
  ['Go template', '{{09}}', false],
  ['Go template', '{{0x1.8}}', false],
  ['Go template', `{{${'('.repeat(20_000)}1}}`, false],
  ['Go template', '{{if 1}}'.repeat(20_000), false],
  ['Go template', '{{. | base64decode}}', true],
  ['Go template', '{{printf "%999999999d %.999f %c %😀" 1 1.5 -1 1 | urlquery}}', true],
  ['Go template', '{{range 99999999999}}{{end}}', true],
  ['Go template', '{{range 9999}}{{range 9999}}{{range 9999}}{{end}}{{end}}{{end}}', true],
  ['Go template', '{{$x := "a"}}{{range 99}}{{$x = print $x $x}}{{end}}', true],
  [
    'Go template',
    `{{define "a"}}${'{{if 1}}'.repeat(99)}{{template "a"}}${'{{end}}'.repeat(100)}{{template "a"}}`,
    true,
  ],
  ['JSONPath', '{range @}'.repeat(20_000), false],
  ['JSONPath', '{range @}'.repeat(60), false],
])('%s, input %#', (name, input, isParsed) => {
  expect(targets[name]?.run(input)).toBe(isParsed)
})
