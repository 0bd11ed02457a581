const sizes: readonly (readonly [base: RegExp, bytes: number])[] = [
  [/^(debian|ubuntu)/, 28_200_000],
  [/^alpine/, 3_640_000],
  [/^distroless/, 800_000],
]

/** Returns the compressed size of a base image's layers, which all images with that base share. */
export function baseLayerBytes(base: string): number {
  return sizes.find(([pattern]) => pattern.test(base))?.[1] ?? 0
}
