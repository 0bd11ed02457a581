/** The little that a journey needs of a browser with one tab. Make one call at a time. */
export interface BrowserDriver {
  /** Resolves when the page has loaded. */
  goto(url: string): Promise<void>
  reload(): Promise<void>
  /** Evaluates an expression in the page, and resolves to its result, which must be a string. */
  evaluate(expression: string): Promise<string>
  /** Clicks with the mouse, at a point of the viewport. */
  click(x: number, y: number): Promise<void>
  /** Presses each chord in turn. A key is a character, or one of `namedKeys`. */
  press(chords: readonly Chord[]): Promise<void>
  /** Returns the viewport as a PNG. */
  screenshot(): Promise<Buffer>
  close(): Promise<void>
}

export type Chord = readonly string[]

export const viewport = { width: 1280, height: 720 }

/** WebDriver's code for each key that isn't a character. */
const namedKeys: { readonly [key: string]: string } = {
  Control: '\uE009',
  Enter: '\uE006',
  Escape: '\uE00C',
  Tab: '\uE004',
}

/** The input actions of a click. WebDriver and WebDriver BiDi share their format. */
export const clickActions = (x: number, y: number): object[] => [
  {
    type: 'pointer',
    id: 'mouse',
    actions: [
      { type: 'pointerMove', x: Math.round(x), y: Math.round(y) },
      { type: 'pointerDown', button: 0 },
      { type: 'pointerUp', button: 0 },
    ],
  },
]

export function keyActions(chords: readonly Chord[]): object[] {
  const actions = chords.flatMap((chord) => {
    const values = chord.map((key) => namedKeys[key] ?? key)
    return [
      ...values.map((value) => ({ type: 'keyDown', value })),
      ...values.toReversed().map((value) => ({ type: 'keyUp', value })),
    ]
  })
  return [{ type: 'key', id: 'keyboard', actions }]
}
