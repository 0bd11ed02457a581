// Lets `npx playwright test` and editors find the journeys.
export { default } from './e2e/playwright.config'
