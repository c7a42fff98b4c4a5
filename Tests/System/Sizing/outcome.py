"""The result of a trial on a cluster."""
from dataclasses import dataclass, field


@dataclass
class Outcome:
    """A row of a table by column title, and the goals that were missed."""
    cells: dict[str, str] = field(default_factory=dict)
    misses: list[str] = field(default_factory=list)

    def expect(self, is_met: bool, miss: str) -> None:
        if not is_met:
            self.misses.append(miss)


def error_text(forecast: float, measured: float) -> str:
    return f"{round(100 * (forecast / measured - 1)):+d} %"
