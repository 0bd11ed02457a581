// Files that the host fetches from the real network for programs on the user's computer.

/** The largest file. It is enough for the install manifests of the largest common operators. */
export const downloadBytesMax = 8 * 2 ** 20
/** The largest index of a Helm repository, which the host shortens. Bitnami's has about 25 MB. */
const indexBytesMax = 64 * 2 ** 20
/** The limits of one run, which stores every download. They also end a loop of downloads. */
export const runDownloadBytesMax = 24 * 2 ** 20
export const runDownloadsMax = 1_000
/** How long one download may take in wall time, with its redirects. */
export const downloadTimeoutMs = 30_000

/**
 * Why a download has no response. `unresolved`: the host name doesn't exist. `denied`: the user or a
 * rule doesn't allow the download. `network`: any other failure.
 */
export const downloadFailureReasons = [
  'unresolved',
  'denied',
  'timeout',
  'size',
  'network',
] as const

export interface DownloadFailure {
  readonly reason: (typeof downloadFailureReasons)[number]
  /** What went wrong and what to do, in whole sentences. */
  readonly message: string
}

export interface DownloadResponse {
  readonly status: number
  readonly contentType: string
  /** A binary string, which has one character for each byte. */
  readonly body: string
}

export type DownloadResult = DownloadResponse | DownloadFailure

export const formatMebibytes = (bytes: number): string => `${bytes / 2 ** 20} MiB`

export const isChartIndex = (url: string): boolean => /\/index\.yaml(\?|$)/.test(url)

/** Returns the most bytes that a host reads from a URL. */
export const fetchLimitOf = (url: string): number =>
  isChartIndex(url) ? indexBytesMax : downloadBytesMax

/** Stands for the URL's previous response, so that a run stores an unchanged index only once. */
export const notModified: DownloadResponse = { status: 304, contentType: '', body: '' }

export const tooLarge = (bytesMax: number): DownloadFailure => ({
  reason: 'size',
  message: `The file is larger than ${formatMebibytes(bytesMax)}, which is the limit.`,
})

export const timedOut: DownloadFailure = {
  reason: 'timeout',
  message: `The download took longer than ${downloadTimeoutMs / 1_000} seconds.`,
}
