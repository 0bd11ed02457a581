import { expect, it } from 'vitest'
import { textKind } from './text-kind'

it.each([
  ['web.yaml', 'apiVersion: v1\nkind: Pod\n', 'manifest'],
  ['untitled.yaml', '', 'manifest'],
  ['list.json', '{"kind": "List"}', 'manifest'],
  ['notes.txt', '# copied\nkind: Pod\n', 'manifest'],
  ['Dockerfile', '', 'dockerfile'],
  ['api/Dockerfile.dev', 'RUN x', 'dockerfile'],
  [
    'untitled.yaml',
    '# syntax=docker/dockerfile:1\n\nFROM node:22 AS build\nRUN ls\n',
    'dockerfile',
  ],
  ['untitled.yaml', 'ARG GO=1.25\nFROM golang:$GO\n', 'dockerfile'],
  ['untitled.yaml', 'from here on it is a text', 'manifest'],
  ['quorum.md', '# Title\n```yaml web.yaml\nkind: Pod\n```\n', 'lesson'],
  ['untitled.yaml', '# Title\n### Start: single\n', 'lesson'],
  ['base/kustomization.yaml', 'kind: Kustomization\n', 'kustomization'],
  ['values-prod.yaml', 'controller:\n  kind: DaemonSet\n', 'values'],
  ['values.yaml', 'apiVersion: v1\nkind: ConfigMap\n', 'manifest'],
  ['site.js', "const pod = {\n  kind: 'Pod',\n}", 'script'],
  ['untitled.yaml', '// Pasted\nexport const watches = {}', 'script'],
  ['code.yaml', 'data:\n  a.js: |\n    export const watches = {}', 'manifest'],
  ['README.md', '# App\n', 'file'],
  ['app.py', 'from flask import Flask\n', 'file'],
  ['package.json', '{"name": "app"}', 'file'],
])('%s with %j is a %s', (name, text, kind) => {
  expect(textKind({ name, text })).toBe(kind)
})
