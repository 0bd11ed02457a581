/** Ranges up to this length are sorted with insertion sort. */
const insertionSortMax = 12
const nintherMin = 50
const shiftMin = 50
const shiftsMax = 5
const swapsMax = 12

/**
 * Sorts with pattern-defeating quicksort, exactly like Go's `sort.Sort`. The sort is unstable, and
 * equal items must come out in the same order as in the real kubectl.
 */
export function goSort<T>(items: readonly T[], compare: (a: T, b: T) => number): readonly T[] {
  const sorter = new Sorter([...items], compare)
  sorter.sort(0, items.length, bitLength(items.length))
  return sorter.items
}

const bitLength = (value: number) => (value === 0 ? 0 : 32 - Math.clz32(value))

class Sorter<T> {
  readonly items: T[]
  readonly #compare: (a: T, b: T) => number
  /**
   * The number of swaps made while choosing the last pivot. Zero suggests a sorted range, and
   * `swapsMax` a reversed range.
   */
  #swaps = 0

  constructor(items: T[], compare: (a: T, b: T) => number) {
    this.items = items
    this.#compare = compare
  }

  #less(a: number, b: number): boolean {
    return this.#compare(this.items[a] as T, this.items[b] as T) < 0
  }

  #swap(a: number, b: number): void {
    const item = this.items[a] as T
    this.items[a] = this.items[b] as T
    this.items[b] = item
  }

  /** Sorts the range [start, end). Falls back to heapsort after `limit` unbalanced partitions. */
  sort(start: number, end: number, limit: number): void {
    let [from, to, remaining] = [start, end, limit]
    let isBalanced = true
    let isPartitioned = true
    while (to - from > insertionSortMax) {
      if (remaining === 0) {
        this.#heapSort(from, to)
        return
      }
      if (!isBalanced) {
        this.#breakPatterns(from, to)
        remaining--
      }
      let pivot = this.#choosePivot(from, to)
      let looksSorted = this.#swaps === 0
      if (this.#swaps === swapsMax) {
        this.#reverse(from, to)
        pivot = to - 1 - (pivot - from)
        looksSorted = true
      }
      if (isBalanced && isPartitioned && looksSorted && this.#partialInsertionSort(from, to)) return
      if (from > 0 && !this.#less(from - 1, pivot)) {
        from = this.#partitionEqual(from, to, pivot)
        continue
      }
      const partition = this.#partition(from, to, pivot)
      isPartitioned = partition.wasPartitioned
      const [before, after] = [partition.middle - from, to - partition.middle]
      isBalanced = Math.min(before, after) >= Math.floor((to - from) / 8)
      if (before < after) {
        this.sort(from, partition.middle, remaining)
        from = partition.middle + 1
      } else {
        this.sort(partition.middle + 1, to, remaining)
        to = partition.middle
      }
    }
    this.#insertionSort(from, to)
  }

  #insertionSort(from: number, to: number): void {
    for (let i = from + 1; i < to; i++) {
      for (let j = i; j > from && this.#less(j, j - 1); j--) this.#swap(j, j - 1)
    }
  }

  #heapSort(from: number, to: number): void {
    const size = to - from
    for (let i = Math.floor((size - 1) / 2); i >= 0; i--) this.#siftDown(i, size, from)
    for (let i = size - 1; i >= 0; i--) {
      this.#swap(from, from + i)
      this.#siftDown(0, i, from)
    }
  }

  #siftDown(top: number, size: number, from: number): void {
    let parent = top
    for (let child = 2 * parent + 1; child < size; child = 2 * parent + 1) {
      if (child + 1 < size && this.#less(from + child, from + child + 1)) child++
      if (!this.#less(from + parent, from + child)) return
      this.#swap(from + parent, from + child)
      parent = child
    }
  }

  /** Moves the items that are smaller than the pivot before it, and all other items after it. */
  #partition(from: number, to: number, pivot: number): { middle: number; wasPartitioned: boolean } {
    this.#swap(from, pivot)
    let [i, j] = [from + 1, to - 1]
    let wasPartitioned = true
    for (;;) {
      while (i <= j && this.#less(i, from)) i++
      while (i <= j && !this.#less(j, from)) j--
      if (i > j) break
      wasPartitioned = false
      this.#swap(i++, j--)
    }
    this.#swap(j, from)
    return { middle: j, wasPartitioned }
  }

  /**
   * Moves the items that equal the pivot to the front, and returns the index of the first greater
   * item.
   */
  #partitionEqual(from: number, to: number, pivot: number): number {
    this.#swap(from, pivot)
    let [i, j] = [from + 1, to - 1]
    for (;;) {
      while (i <= j && !this.#less(from, i)) i++
      while (i <= j && this.#less(from, j)) j--
      if (i > j) return i
      this.#swap(i++, j--)
    }
  }

  /** Moves a few out-of-order items into place. Returns true if the range is then sorted. */
  #partialInsertionSort(from: number, to: number): boolean {
    let i = from + 1
    for (let shifts = 0; shifts < shiftsMax; shifts++) {
      while (i < to && !this.#less(i, i - 1)) i++
      if (i === to) return true
      if (to - from < shiftMin) return false
      this.#swap(i, i - 1)
      if (i - from >= 2) {
        for (let j = i - 1; j >= 1 && this.#less(j, j - 1); j--) this.#swap(j, j - 1)
      }
      if (to - i >= 2) {
        for (let j = i + 1; j < to && this.#less(j, j - 1); j++) this.#swap(j, j - 1)
      }
    }
    return false
  }

  /**
   * Swaps three items in the middle of the range with pseudo-random items, to break patterns that
   * cause bad pivots.
   */
  #breakPatterns(from: number, to: number): void {
    const size = to - from
    const mask = BigInt(2 ** bitLength(size) - 1)
    const middle = from + Math.floor(size / 4) * 2
    let random = BigInt(size)
    for (let i = 0; i < 3; i++) {
      random ^= BigInt.asUintN(64, random << 13n)
      random ^= random >> 7n
      random ^= BigInt.asUintN(64, random << 17n)
      const other = Number(random & mask)
      this.#swap(middle - 1 + i, from + (other >= size ? other - size : other))
    }
  }

  #choosePivot(from: number, to: number): number {
    this.#swaps = 0
    const quarter = Math.floor((to - from) / 4)
    const candidates = [from + quarter, from + quarter * 2, from + quarter * 3]
    const [a, b, c] = (
      to - from >= nintherMin
        ? candidates.map((at) => this.#median(at - 1, at, at + 1))
        : candidates
    ) as [number, number, number]
    return this.#median(a, b, c)
  }

  #median(a: number, b: number, c: number): number {
    const [low, high] = this.#inOrder(a, b)
    const [middle] = this.#inOrder(high, c)
    return this.#inOrder(low, middle)[1]
  }

  #inOrder(a: number, b: number): readonly [number, number] {
    if (!this.#less(b, a)) return [a, b]
    this.#swaps++
    return [b, a]
  }

  #reverse(from: number, to: number): void {
    for (let i = from, j = to - 1; i < j; i++, j--) this.#swap(i, j)
  }
}
