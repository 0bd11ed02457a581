/** Lines of the first file that have become others of the second: `[from, to)` in each. */
export interface Change {
  readonly first: readonly [number, number]
  readonly second: readonly [number, number]
}

/** Files that differ in more places are told to differ as a whole. */
const editsMax = 1_500

/** The fewest lines that must go and come to make one text of the other (Myers, 1986). */
export function changesBetween(a: readonly string[], b: readonly string[]): Change[] {
  let head = 0
  while (head < a.length && head < b.length && a[head] === b[head]) head++
  let tail = 0
  const most = Math.min(a.length, b.length) - head
  while (tail < most && a[a.length - 1 - tail] === b[b.length - 1 - tail]) tail++
  const middle = [a.slice(head, a.length - tail), b.slice(head, b.length - tail)] as const
  const [gone, come] = flagsOf(...middle)
  const removed = [...new Array(head).fill(false), ...gone, ...new Array(tail).fill(false)]
  const added = [...new Array(head).fill(false), ...come, ...new Array(tail).fill(false)]
  slide(a, removed, added)
  slide(b, added, removed)
  return runsOf(removed, added)
}

/** Which lines of each are not in the other. */
function flagsOf(a: readonly string[], b: readonly string[]): readonly [boolean[], boolean[]] {
  const gone: boolean[] = new Array(a.length).fill(true)
  const come: boolean[] = new Array(b.length).fill(true)
  const middle = a.length + b.length
  /** How far each diagonal leads after so many edits. */
  const ways: Int32Array[] = []
  let reached = new Int32Array(3)
  const end = a.length - b.length
  for (let edits = 0; edits <= Math.min(middle, editsMax); edits++) {
    const next = new Int32Array(2 * edits + 3)
    const at = (diagonal: number) => reached[diagonal + edits] ?? 0
    for (let k = -edits; k <= edits; k += 2) {
      const isDown = k === -edits || (k !== edits && at(k - 1) < at(k + 1))
      let x = edits === 0 ? 0 : isDown ? at(k + 1) : at(k - 1) + 1
      while (x < a.length && x - k < b.length && a[x] === b[x - k]) x++
      next[k + edits + 1] = x
      if (k === end && x >= a.length) {
        ways.push(next)
        return trace(ways, gone, come)
      }
    }
    ways.push(next)
    reached = next
  }
  return [gone, come]
}

/** Walks the way back and takes the flags from the lines that stayed. */
function trace(
  ways: readonly Int32Array[],
  gone: boolean[],
  come: boolean[],
): readonly [boolean[], boolean[]] {
  let x = gone.length
  let y = come.length
  for (let edits = ways.length - 1; edits >= 0; edits--) {
    const k = x - y
    const before = ways[edits - 1]
    const at = (diagonal: number) => before?.[diagonal + edits] ?? 0
    const isDown = k === -edits || (k !== edits && at(k - 1) < at(k + 1))
    const beginX = edits === 0 ? 0 : isDown ? at(k + 1) : at(k - 1) + 1
    while (x > beginX) {
      x--
      y--
      gone[x] = false
      come[y] = false
    }
    if (edits === 0) break
    if (isDown) y--
    else x--
  }
  return [gone, come]
}

/** Where a run of changed lines could stand as well a little later, it does. */
function slide(lines: readonly string[], changed: boolean[], other: readonly boolean[]): void {
  let j = 0
  for (let i = 0; i < lines.length; i++) {
    if (!changed[i]) {
      while (other[j]) j++
      j++
      continue
    }
    let begin = i
    while (changed[i]) i++
    // Lines that have changed on both sides stay where they stand together.
    while (!other[j] && i < lines.length && lines[begin] === lines[i]) {
      changed[begin++] = false
      changed[i++] = true
      j++
      while (changed[i]) i++
    }
    i--
  }
}

function runsOf(removed: readonly boolean[], added: readonly boolean[]): Change[] {
  const changes: Change[] = []
  let i = 0
  let j = 0
  while (i < removed.length || j < added.length) {
    if (!removed[i] && !added[j]) {
      i++
      j++
      continue
    }
    const [from, to] = [i, j]
    while (removed[i]) i++
    while (added[j]) j++
    changes.push({ first: [from, i], second: [to, j] })
  }
  return changes
}
