"""Imports a package from standard input into a new Mnemosyne, and prints as JSON what Mnemosyne has stored."""
import base64
import contextlib
import json
import sys
import tempfile
from pathlib import Path

from mnemosyne.script import Mnemosyne
from openSM2sync.log_entry import EventTypes


def describe_card(db, card) -> dict:
    reviews = db.con.execute(
        "select timestamp, grade from log where event_type = ? and object_id = ? order by timestamp",
        (EventTypes.REPETITION, card.id),
    )
    return {
        "guid": card.fact.id,
        "ord": card.extra_data["ord"],
        "noteType": card.card_type.extra_data["id"],
        "fields": [card.fact.data.get(key, "") for key, _ in card.card_type.fact_keys_and_names],
        # Mnemosyne makes a tag of the deck's name.
        "tags": " ".join(sorted(tag.name for tag in card.tags if tag.name != "Fencepost")),
        "question": card.question(),
        "grade": card.grade,
        "next": card.next_rep,
        "last": card.last_rep,
        "easiness": card.easiness,
        "reps": card.ret_reps,
        "lapses": card.lapses,
        "reviews": list(reviews),
    }


def describe_note_type(card_type) -> dict:
    return {
        **card_type.extra_data,
        "name": card_type.name,
        "flds": [{"ord": int(key), "name": name} for key, name in card_type.fact_keys_and_names],
        "tmpls": [{"name": view.name, **view.extra_data} for view in card_type.fact_views],
    }


def describe(db) -> dict:
    cards = [db.card(key, is_id_internal=True) for key, _ in list(db.cards())]
    files = [file for file in Path(db.media_dir()).iterdir() if file.is_file()]
    return {
        "cards": [describe_card(db, card) for card in cards],
        "noteTypes": {card.card_type.extra_data["id"]: describe_note_type(card.card_type) for card in cards},
        "media": {file.name: base64.b64encode(file.read_bytes()).decode() for file in files},
    }


with tempfile.TemporaryDirectory() as folder, contextlib.redirect_stdout(sys.stderr):
    package = Path(folder, "deck.apkg")
    package.write_bytes(sys.stdin.buffer.read())
    program = Mnemosyne(str(Path(folder, "data")))
    formats = program.component_manager.all("file_format")
    next(one for one in formats if one.extension == ".anki2").do_import(str(package))
    stored = describe(program.database())
    program.finalise()
print(json.dumps(stored))
