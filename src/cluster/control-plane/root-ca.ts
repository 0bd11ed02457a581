/** A placeholder for the cluster's CA certificate. Nothing is encrypted on simulated links. */
export const rootCa = `-----BEGIN CERTIFICATE-----
U2ltdWxhdGVkIGNlcnRpZmljYXRlIGF1dGhvcml0eSBvZiBLdWJhcml1bQ==
-----END CERTIFICATE-----
`
