import requests
from models import Mail, Session


def send_mail(mail_id):
    with Session.begin() as s:
        mail = s.get(Mail, mail_id)
        if mail is None:
            print("no such mail", mail_id)
            return
        if not mail.sent:
            requests.post(
                "http://partner:8000/send", json={"ref": mail.ref}, headers={"Idempotency-Key": mail.ref}, timeout=2
            ).raise_for_status()
            mail.sent = True
