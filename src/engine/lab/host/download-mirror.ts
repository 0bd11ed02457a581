// How the page learns its server's `--mirror` flags, and fetches through them. The server does the
// fetching, because a mirror may use plain HTTP and lack CORS headers.

/** The name of the `<meta>` element that lists the mirrored prefixes, separated by spaces. */
export const mirrorMetaName = 'kubarium-mirrors'
/** The path that responds with a `DownloadResult` in JSON for the query parameter `url`. */
export const mirrorPath = '/mirror'
