import './check-node.mjs'

import('./test-run/main.ts')
