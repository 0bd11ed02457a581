import type * as monaco from 'monaco-editor/editor'
import { expect, it } from 'vitest'
import { withoutFalseMarks } from './false-marks'

const head = ['apiVersion: v1', 'kind: Pod']
const lines = [...head, 'a: [x,', 'y]', '---', ...head, 'a: [x', '---', '12:30', '0o644', '80']
const model = {
  getValue: () => lines.join('\n'),
  getOffsetAt: ({ lineNumber }: monaco.IPosition) => `${lines.slice(0, lineNumber - 1)},`.length,
  getValueInRange: ({ startLineNumber }: monaco.IRange) => lines[startLineNumber - 1]!,
}
const mark = (line: number, source: string, message = '') =>
  ({ startLineNumber: line, source, message, severity: 8 }) as monaco.editor.IMarkerData
const keptLines = (...markers: monaco.editor.IMarkerData[]) =>
  withoutFalseMarks(model, markers).map(({ startLineNumber }) => startLineNumber)

it('keeps syntax errors only in the documents that kubectl refuses', () => {
  expect(keptLines(mark(3, 'yaml-schema: Pod'), mark(4, 'YAML'), mark(8, 'YAML'))).toEqual([8])
  expect(keptLines(mark(3, 'yaml-schema: Pod'))).toEqual([3])
})

it("judges a scalar's type as kubectl does", () => {
  const wrong = (line: number, type: string) =>
    mark(line, '', `Incorrect type. Expected "${type}".`)
  expect(keptLines(wrong(10, 'string'), wrong(11, 'integer'), wrong(12, 'string'))).toEqual([12])
})
