// @vitest-environment jsdom
import { expect, it } from 'vitest'
import { bytesOf } from '#engine/std/bytes'
import { renderPage } from './render-page'
import { sanitize } from './sanitize'

const png = '\x89PNG'
const pngUrl = `data:image/png;base64,${btoa(png)}`

function render(body: string, files: Record<string, string> = {}, contentType = 'text/html') {
  const resources = Object.entries(files).map(([path, content]) => ({
    url: `http://WEB:80${path}`,
    contentType: '',
    body: content,
  }))
  const page = renderPage({ url: 'http://web/app/?q', contentType, body, resources })
  const dom = new DOMParser().parseFromString(page.html, 'text/html')
  const values = (name: string) =>
    [...dom.querySelectorAll(`[${name}]`)].map((element) => element.getAttribute(name))
  return { ...page, values, text: dom.documentElement.textContent }
}

const numbered = (count: number, text: string) =>
  Array.from({ length: count }, (_, index) => text.replace('N', `${index}`)).join('')

it.each([
  ['text/plain', '\n<b>&lt;', '\n<b>&lt;'],
  [
    'application/json',
    '{"a,":[1.0,9007199254740993],"b":{}}',
    '{\n  "a,": [\n    1.0,\n    9007199254740993\n  ],\n  "b": {}\n}',
  ],
  ['application/json', '{not, json', '{not, json'],
  ['', ' <h1>Hi</h1>', 'Hi'],
  ['', 'a <b>', 'a <b>'],
  ['text/html; charset=ISO-8859-1', '\xe9', 'é'],
  ['text/html; charset=ISO-8859-1', '\xff\xfe\xe9\0', 'é'],
  ['text/html; charset=unknown', bytesOf('é'), 'é'],
  ['text/html', '<meta charset="koi8-r">\xd1', 'я'],
  ['text/html', '<body><noscript><b>Off</b></noscript>', 'Off'],
  ['text/html', '<frameset><frame src=a>', ''],
])('shows the type "%s": %j', (type, body, text) => {
  expect(render(body, {}, type).text).toBe(text)
})

it('shows a picture, and explains a response that it cannot show', () => {
  expect(render(png, {}, '').values('src')).toEqual([pngUrl])
  expect(render('').notes).toEqual(['The response is empty.'])
  expect(render('a\0', {}, '').refusal).toContain('binary data')
  expect(render('a', {}, 'application/zip').refusal).toContain('download (application/zip)')
})

it('inlines pictures and styles, relative to the base or to their sheet', () => {
  const { text, values, notes } = render(
    '<base href=/s/><link rel=stylesheet href=css/a><body bgcolor=red background=p><img src=p#x><img src=gone>',
    {
      '/s/p': png,
      '/s/css/a': '@import "b" print;/*url(c)*/',
      '/s/css/b': '@import url(a);a{b:URL( "../p" );c:"</style>"}',
    },
  )
  expect(text).toBe(`@media print{a{b:url("${pngUrl}");c:"\\3c /style>"}}/*url(c)*/`)
  expect(['bgcolor', 'background', 'src'].flatMap(values)).toEqual([
    'red',
    pngUrl,
    pngUrl,
    'data:,',
  ])
  expect(notes).toEqual(["1 picture or style didn't load.", 'A circular @import was skipped.'])
})

it('gives links and forms URLs that the real browser cannot follow', () => {
  const { values } = render(
    '<base href=/b/><a href=c></a><a href=mailto:a></a><svg><a xlink:href=/d /></svg><form>',
  )
  const urls = ['http://web/b/c', '', 'http://web/d', 'http://web/app/?q']
  expect(['href', 'action'].flatMap(values)).toEqual(urls.map((url) => `about:blank#${url}`))
})

it('keeps the names of fields, and turns autofill off', () => {
  const page = render('<form name=head><input name=title type=PASSWORD autocomplete=username>')
  expect(['name', 'type', 'autocomplete'].flatMap(page.values)).toEqual([
    'title',
    'text',
    'off',
    'off',
  ])
  expect(page.hasPasswordField).toBe(true)
})

it.each([
  ['<script>bad()</script>', 'scripts'],
  ['<svg onload=bad()>', 'scripts'],
  ['<a href="javascript:bad()">', 'scripts'],
  ['<meta http-equiv=Refresh content="0;url=bad">', 'refresh'],
  ['<iframe src=bad></iframe>', 'Frames'],
  ['<img src=bad srcset=bad>', "didn't load"],
  ['<svg><image href=/bad /></svg>', "didn't load"],
])('removes %s in each of two passes, and reports it', (body, note) => {
  const { html, notes } = render(body)
  expect(html + sanitize(body)).not.toContain('bad')
  expect(notes).toEqual([expect.stringContaining(note)])
})

it.each([
  ['10,000 elements', '<br>'.repeat(500_000)],
  ['10,000 elements', `<p>${numbered(100, '<b id=N>')}${'<p>a'.repeat(200)}`],
  ['200 levels', '<div>'.repeat(400_000)],
  ['200 attributes', `<p ${numbered(200_000, 'aN ')}>`],
  ['200 attributes', numbered(300, '<body aN>')],
  ['50,000 attributes', `<br ${numbered(100, 'aN ')}>`.repeat(600)],
  ['8,000,000 characters', '<img src=/large>'.repeat(5_000)],
  ['8,000,000 characters', `<p><b title=${'a'.repeat(100_000)}>${'<p>a'.repeat(200)}`],
  ['10,000 uses', `<style>${'url(c)'.repeat(20_000)}`],
  ['50,000 characters in one word', 'a'.repeat(60_000)],
  ['500 style sheets', '<link rel=stylesheet href=/a>'],
])('stops at the limit of %s (%#)', (limit, body) => {
  const files = {
    '/large': png.repeat(25_000),
    '/a': '@import "b";'.repeat(30),
    '/b': '@import "a";'.repeat(30),
  }
  expect(render(body, files).refusal).toContain(`The limit is ${limit}`)
})

it('limits text and JSON', () => {
  expect(render('a'.repeat(60_000), {}, 'text/plain').refusal).toContain('one word')
  expect(render('\n'.repeat(60_000), {}, 'text/plain').refusal).toContain('50,000 lines')
  expect(render('['.repeat(300) + ']'.repeat(300), {}, 'text/json').refusal).toContain('200 levels')
})
