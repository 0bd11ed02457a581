import { type Theme, useTheme } from './theme'

/**
 * The CSS custom properties for the colors in tokens.css. Canvases and the editor need them as
 * values.
 */
const TOKENS = {
  page: '--page',
  cluster: '--cluster',
  plane: '--plane',
  dead: '--dead',
  stage: '--stage',
  surface: '--surface',
  raised: '--raised',
  hover: '--hover',
  line: '--line',
  lineStrong: '--line-strong',
  ink: '--ink',
  muted: '--muted',
  accent: '--accent',
  accentSoft: '--accent-soft',
  wire: '--wire',
  green: '--green',
  greenSoft: '--green-soft',
  blue: '--blue',
  blueSoft: '--blue-soft',
  amber: '--amber',
  amberSoft: '--amber-soft',
  red: '--red',
  redSoft: '--red-soft',
  grey: '--grey',
  greySoft: '--grey-soft',
  hue1: '--hue-1',
  hue1Soft: '--hue-1-soft',
  hue2: '--hue-2',
  hue2Soft: '--hue-2-soft',
  hue3: '--hue-3',
  hue3Soft: '--hue-3-soft',
  hue4: '--hue-4',
  hue4Soft: '--hue-4-soft',
  hue5: '--hue-5',
  hue5Soft: '--hue-5-soft',
  hue6: '--hue-6',
  hue6Soft: '--hue-6-soft',
} as const

/** The colors of a theme, each as `rgb(r, g, b)`. */
export type Palette = { readonly [name in keyof typeof TOKENS]: string }

/**
 * The one `Palette` of each theme. React hooks list the palette as a dependency, so its identity
 * must be stable.
 */
const palettesByTheme = new Map<Theme, Palette>()

/** The colors of the given theme, whether or not it is active. */
export function paletteOf(theme: Theme): Palette {
  let palette = palettesByTheme.get(theme)
  if (!palette) {
    palette = readPalette(theme)
    palettesByTheme.set(theme, palette)
  }
  return palette
}

const HUE_TOKENS = ['grey', 'hue1', 'hue2', 'hue3', 'hue4', 'hue5', 'hue6'] as const

/** The last hue is that of all pods without an owner. */
export const OWNERLESS_HUE = HUE_TOKENS.length - 1
/** The number of hues for workloads. They count from 1, and 0 is neutral. */
export const HUE_COUNT = OWNERLESS_HUE - 1

/** Returns the values of `--hue` and `--hue-soft` for a canvas. */
export function hueColors(palette: Palette, hue = 0): { strong: string; soft: string } {
  const token = HUE_TOKENS[hue] ?? 'grey'
  return { strong: palette[token], soft: palette[`${token}Soft`] }
}

/** The colors of the active theme. */
export function usePalette(): Palette {
  return paletteOf(useTheme())
}

/**
 * Reads a theme's colors from a temporary element. The tokens use `light-dark(…)`, which only a
 * computed style resolves.
 */
function readPalette(theme: Theme): Palette {
  const probe = document.createElement('span')
  probe.dataset.theme = theme
  // With forced colors, every token would resolve to the system's text color.
  probe.style.forcedColorAdjust = 'none'
  document.body.append(probe)
  const read = (token: string) => {
    probe.style.color = `var(${token})`
    return getComputedStyle(probe).color
  }
  const entries = Object.entries(TOKENS).map(([name, token]) => [name, read(token)])
  probe.remove()
  return Object.fromEntries(entries) as Palette
}
