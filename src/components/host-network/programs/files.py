"""Files that the next boot depends on: each is replaced whole, and is on the disk before anything goes on."""
import os
from pathlib import Path

# The text of each path; None: there is no such file.
Texts = dict[str, str | None]


def text_of(path: str | Path) -> str | None:
    try:
        return Path(path).read_text(errors="surrogateescape")
    except FileNotFoundError:
        return None


def differing(texts: Texts) -> list[str]:
    return [path for path, text in texts.items() if text_of(path) != text]


def write(texts: Texts) -> None:
    for name in differing(texts):
        path, text = Path(name).resolve(), texts[name]
        if text is None:
            path.unlink()
        else:
            path.parent.mkdir(parents=True, exist_ok=True)
            draft = path.with_name(f".hastack.{path.name}.tmp")
            draft.touch(0o600)
            draft.write_text(text, errors="surrogateescape")
            draft.chmod(path.stat().st_mode if path.exists() else 0o644)
            flush(draft)
            draft.replace(path)
        flush(path.parent)
        if path.parent.name.endswith(".network.d") and not any(path.parent.iterdir()):
            path.parent.rmdir()


def flush(path: Path) -> None:
    descriptor = os.open(path, os.O_RDONLY)
    os.fsync(descriptor)
    os.close(descriptor)
