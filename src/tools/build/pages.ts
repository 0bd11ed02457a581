/** The site's HTML files. Each is an entry of the build, and part of the offline copy. */
export const pages = ['index.html', 'player.html', 'how-kubernetes-works.html']
