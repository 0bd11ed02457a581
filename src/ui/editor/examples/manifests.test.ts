import { expect, it } from 'vitest'
import { formatManifest } from '#manifest/write/format-manifest'
import { examples } from '#teaching/lessons/examples/catalog'

it.each(examples)('$id has a title and a hint above its manifest', ({ title, watch, yaml }) => {
  expect(title).toMatch(/^[^#]*[^#.]$/)
  expect(watch).toMatch(/^[^#].*\.$/)
  expect(yaml).toMatch(/^apiVersion: /m)
})

it.each(examples)('$id is formatted', ({ yaml }) => {
  expect(formatManifest(yaml)).toEqual({ ok: true, text: yaml })
})

it.each(examples)('$id sets off the names, images and fields in its hint as code', ({ watch }) => {
  const prose = watch.replace(/`[^`]+`|“[^”]+”/g, '')
  expect(prose).not.toMatch(/`|Click (?!the |a )\w|[a-z]:\d+\.|\w=\w|\b[a-z]+-\d\b|\b[a-z]+[A-Z]/)
})
