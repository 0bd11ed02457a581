import { ChartLine } from 'lucide-react'
import { Button } from '../base/controls/button'
import { usePage } from '../session/owners/contexts'
import { showChart } from '../session/view/chart-state'

export function ChartButton() {
  const page = usePage()
  return (
    <Button
      icon={ChartLine}
      className="my-1.5"
      data-testid="show-chart"
      onClick={() => showChart(page)}
    >
      Show chart
    </Button>
  )
}
