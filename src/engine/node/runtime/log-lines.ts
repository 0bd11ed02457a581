import { type Bytes, textOf } from '../../std/bytes'

const logLineMax = 4_096

type LineWriter = (text: string, isPartial: boolean) => void

/** Splits a container's output into log lines, and returns the unfinished last one. */
export function writeLogLines(output: Bytes, write: LineWriter): Bytes {
  let rest = output
  for (let end = rest.indexOf('\n'); end >= 0; end = rest.indexOf('\n')) {
    write(textOf(writeExcess(rest.slice(0, end), write)).replace(/\r$/, ''), false)
    rest = rest.slice(end + 1)
  }
  return writeExcess(rest, write)
}

/** Writes the start of an overlong line as partial lines, and returns the rest. */
function writeExcess(line: Bytes, write: LineWriter): Bytes {
  let rest = line
  while (rest.length > logLineMax) {
    let end = logLineMax
    // Don't split a multi-byte UTF-8 character.
    while ((rest.charCodeAt(end) & 0xc0) === 0x80 && end > logLineMax - 3) end--
    write(textOf(rest.slice(0, end)), true)
    rest = rest.slice(end)
  }
  return rest
}
